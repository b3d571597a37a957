import type { Money } from '../../api/types.ts';
import { gifts as text } from '../../text/gifts.ts';
import { money } from '../../ui/money.ts';

type Stated = string | null | undefined;

interface Props {
  cinema: string;
  gift: { amount?: Money | undefined; message?: Stated; sender_name?: Stated; code?: Stated; qr_svg?: Stated };
}

/** The card as it is previewed, shown and printed. */
export const Card = ({ cinema, gift: { amount, message, sender_name, code, qr_svg } }: Props) => (
  <div class="gift-card">
    <div class="face">
      <p>
        {text.card} · {cinema}
      </p>
      <p class="value">{amount ? money(amount) : '…'}</p>
      {message && <p>{message}</p>}
      {sender_name && <p>– {sender_name}</p>}
    </div>
    {code && (
      <div class="stub">
        {qr_svg && <img src={`data:image/svg+xml,${encodeURIComponent(qr_svg)}`} alt={text.qr} />}
        <code>{code}</code>
      </div>
    )}
  </div>
);
