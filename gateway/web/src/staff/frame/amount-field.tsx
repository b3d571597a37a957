import { Field } from '../../ui/field.tsx';

interface Props {
  label: string;
  currency: string;
  hint?: string | undefined;
  placeholder?: string;
  value: string;
  onText: (text: string) => void;
  /** The form has the till's keypad, which a tablet's own keyboard would cover. */
  hasKeypad?: boolean;
}

/** For `parseAmount`. */
export const AmountField = ({ label, currency, hasKeypad, ...field }: Props) => (
  <Field
    label={`${label} (${currency})`}
    name="amount"
    inputMode={hasKeypad ? 'none' : 'decimal'}
    autocomplete="off"
    maxLength={12}
    {...field}
  />
);
