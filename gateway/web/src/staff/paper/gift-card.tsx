import type { Cinema, Money } from '../../api/types.ts';
import { paper as text } from '../../text/paper.ts';
import { money } from '../../ui/money.ts';
import { Code } from './parts.tsx';
import { printSlips } from './printer.tsx';

interface Props {
  cinema: Cinema;
  card: { amount: Money; code?: string | null; qr_svg?: string | null };
}

export const GiftCardSlip = ({ cinema, card }: Props) => (
  <section class="slip-gift-card">
    <p>{cinema.name}</p>
    <h1>{text.giftCard}</h1>
    <p class="ruled">
      <strong>{money(card.amount)}</strong>
    </p>
    <Code svg={card.qr_svg} />
    <p>
      <code>{card.code}</code>
    </p>
    <p>{text.giftCardHint}</p>
  </section>
);

export const printGiftCard = (props: Props) => printSlips(<GiftCardSlip {...props} />);
