import { till as text } from '../../text/till.ts';
import { decimalsOf } from '../../ui/money.ts';

const ERASE = '⌫';

/** Types into the focused `AmountField` of its form, or else into the first. Keyboards skip it. */
export function Keypad({ currency }: { currency: string }) {
  const press = (key: string, form: HTMLFormElement) => {
    const fields = [...form.querySelectorAll<HTMLInputElement>('[name=amount]')];
    const field = fields.find(field => field === document.activeElement) ?? fields[0]!;
    field.value = key === ERASE ? field.value.slice(0, -1) : (field.value + key).slice(0, field.maxLength);
    field.dispatchEvent(new Event('input', { bubbles: true }));
    field.focus();
  };
  return (
    <div class="keypad" onMouseDown={event => event.preventDefault()}>
      {[...'123456789', decimalsOf(currency) ? '.' : '00', '0', ERASE].map(key => (
        <button
          key={key}
          type="button"
          tabIndex={-1}
          aria-label={key === ERASE ? text.erase : undefined}
          onClick={event => press(key, event.currentTarget.form!)}
        >
          {key}
        </button>
      ))}
    </div>
  );
}
