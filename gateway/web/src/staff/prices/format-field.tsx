import type { ShowFormat } from '../../api/types.ts';
import { prices as text } from '../../text/prices.ts';
import { Select } from './inputs.tsx';
import { FORMATS } from './matching.ts';

export const FormatField = (props: { value: ShowFormat; onValue: (format: ShowFormat) => void }) => (
  <Select label={text.format} options={FORMATS} {...props} />
);
