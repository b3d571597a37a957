// Finds what was scanned or typed: a receipt, a booking, a gift card or a voucher. It lies above any other dialog.

import { useEffect, useState } from 'preact/hooks';

import { call } from '../../api/client.ts';
import { Problem } from '../../api/problem.ts';
import type { Cinema, GiftCode, Reservation } from '../../api/types.ts';
import { bookings } from '../../text/bookings.ts';
import { staff } from '../../text/staff.ts';
import { till as text } from '../../text/till.ts';
import { Button } from '../../ui/button.tsx';
import { Dialog } from '../../ui/dialog.tsx';
import { Field } from '../../ui/field.tsx';
import { useLoad } from '../../ui/hooks.ts';
import { money } from '../../ui/money.ts';
import { BookingList, Pending } from './booking.tsx';
import type { Desk, Sought } from './desk.ts';
import { hasGoods, put } from './draft.ts';

/** Only the code of a ticket is longer. A slow reader can type it into the field. */
const LONGEST_TEXT = 150;

interface Found {
  sale?: string;
  code?: GiftCode;
  reservations?: Reservation[];
  isTruncated?: boolean;
}

function nothingIfUnknown(error: unknown): undefined {
  if (!(error instanceof Problem && [404, 409, 422].includes(error.status))) throw error;
}

async function find({ id: cinema_id }: Cinema, { kind, text: q }: Sought): Promise<Found> {
  if (q.startsWith('bsk_')) return { sale: q };
  if (kind === 'scan' || (kind === 'booking' && q.length > LONGEST_TEXT)) {
    const { items } = await call('post', '/v1/cinemas/{id}/ticket-lookup', {
      path: { id: cinema_id },
      body: { ticket: q },
    });
    const loading = items.map(({ reservation_id: id }) => call('get', '/v1/reservations/{id}', { path: { id } }));
    if (items.length) return { reservations: await Promise.all(loading) };
  }
  if (q.length > LONGEST_TEXT) return {};
  if (kind !== 'code') {
    const found = await call('post', '/v1/reservations/search', { body: { q, cinema_id } }).catch(nothingIfUnknown);
    if (found?.items.length) return { reservations: found.items, isTruncated: found.truncated };
  }
  // Wrong codes count towards a limit, so a typed name is not tried as one.
  if (kind === 'booking') return {};
  return {
    code: await call('post', '/v1/gift-codes/lookup', { body: { cinema_id, code: q } }).catch(nothingIfUnknown),
  };
}

export function FindDialog({ desk, sought }: { desk: Desk; sought: Sought }) {
  const [typed, setTyped] = useState('');
  const isCode = sought.kind === 'code';
  const submit = (event: Event) => {
    event.preventDefault();
    desk.seek({ kind: isCode ? 'code' : 'booking', text: typed.trim() });
  };
  return (
    <Dialog title={isCode ? text.code : text.find} onClose={() => desk.seek(undefined)}>
      <form class="wide-dialog find" onSubmit={submit} autocomplete="off">
        <Field
          label={isCode ? text.codeField : text.findField}
          name="q"
          value={typed}
          onText={setTyped}
          required
          maxLength={1000}
          spellcheck={false}
        />
        <Button type="submit">{text.find}</Button>
      </form>
      <div role="status">{sought.text && <Result key={sought.text} desk={desk} sought={sought} />}</div>
    </Dialog>
  );
}

function Result({ desk, sought }: { desk: Desk; sought: Sought }) {
  const { data, problem } = useLoad(() => find(desk.cinema, sought), [sought]);
  const { sale, code, reservations, isTruncated } = data ?? {};
  const isUsable =
    !desk.sending && !!code && !code.blocked && !!(code.gift_card?.balance.amount ?? code.voucher?.uses_left);
  const use = () => {
    const entry = { id: code!.id, code: sought.text, isVoucher: !!code!.voucher };
    desk.edit(draft => ({ ...draft, codes: put(draft.codes, entry, ({ id }) => id === entry.id) }));
    desk.seek(undefined);
  };
  useEffect(() => {
    if (sale) desk.open({ name: 'sale', id: sale });
    else if (reservations?.length === 1) desk.open({ name: 'booking', id: reservations[0]!.id });
    // The terminal may be charging the amount that its dialog shows.
    else if (isUsable && hasGoods(desk.draft) && desk.opened?.name !== 'terminal') use();
  }, [data]);
  if (!data || sale) return <Pending problem={problem} />;
  if (reservations) {
    return (
      <>
        {isTruncated && <p class="notice">{bookings.truncated}</p>}
        <BookingList desk={desk} list={reservations} />
      </>
    );
  }
  if (!code)
    return (
      <p class="notice">
        {{ scan: text.unknownCode, code: staff.search.noCode, booking: staff.search.noBookings }[sought.kind]}
      </p>
    );
  return (
    <div class="heading">
      <h3>
        {code.gift_card
          ? staff.search.card(money(code.gift_card.balance))
          : staff.search.voucher(code.voucher!.uses_left)}
      </h3>
      {code.blocked && <span class="badge warn">{staff.search.blocked}</span>}
      {isUsable && (
        <Button primary onClick={use}>
          {text.useCode}
        </Button>
      )}
    </div>
  );
}
