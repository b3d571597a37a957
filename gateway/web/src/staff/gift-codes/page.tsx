// Managers issue, list, block and reverse the gift cards and vouchers of a cinema.

import { useState } from 'preact/hooks';

import { call } from '../../api/client.ts';
import { store, stored } from '../../api/storage.ts';
import type { Cinema, GiftCode } from '../../api/types.ts';
import { CodeNote, discountText } from '../../customer/reservation/code-dialog.tsx';
import { giftCodes as text } from '../../text/gift-codes.ts';
import { paper } from '../../text/paper.ts';
import { Button } from '../../ui/button.tsx';
import { Dialog } from '../../ui/dialog.tsx';
import { Field } from '../../ui/field.tsx';
import { useLoad, useSubmit } from '../../ui/hooks.ts';
import { money } from '../../ui/money.ts';
import { ProblemPage } from '../../ui/problem.tsx';
import { clockTime, shortDate } from '../../ui/time.ts';
import { localTime } from '../frame/days.ts';
import { Note } from '../frame/note.tsx';
import { Print } from '../frame/print.tsx';
import { mountStaff } from '../frame/staff-page.tsx';
import { printGiftCard } from '../paper/gift-card.tsx';
import { IssueCard, IssueVoucher } from './issue.tsx';

const worth = ({ gift_card, voucher }: GiftCode) =>
  gift_card
    ? `${text.card}, ${money(gift_card.amount)} (${gift_card.imported ? text.imported : gift_card.reservation_id ? text.online : text.means[gift_card.paid_with]})`
    : discountText(voucher!);

const left = ({ gift_card, voucher }: GiftCode) =>
  gift_card ? money(gift_card.balance) : text.usesLeft(voucher!.uses_left, voucher!.uses);

const isUnused = ({ gift_card }: GiftCode) =>
  !!gift_card && !gift_card.imported && gift_card.balance.amount === gift_card.amount.amount;

/** The code that the search box has found, as a list. It is shown once. */
function takeFound() {
  const found = stored<GiftCode>('sessionStorage', 'found-code');
  store('sessionStorage', 'found-code', undefined);
  return found && { items: [found], next_cursor: null };
}

function GiftCodes({ cinema }: { cinema: Cinema }) {
  const load = (cursor?: string) =>
    call('get', '/v1/cinemas/{id}/gift-codes', { path: { id: cinema.id }, query: { cursor } });
  const { data, problem, reload, update } = useLoad<Awaited<ReturnType<typeof load>>>(
    async () => takeFound() ?? load(),
  );
  const [issued, setIssued] = useState<GiftCode>();
  const [toBlock, setToBlock] = useState<GiftCode>();
  const [toReverse, setToReverse] = useState<GiftCode>();
  const [code, setCode] = useState('');
  const older = useSubmit(async () => {
    const page = await load(data?.next_cursor ?? undefined);
    update(({ items }) => ({ ...page, items: [...items, ...page.items] }));
  });
  const search = useSubmit(async () => {
    if (!code.trim()) return reload();
    const found = await call('post', '/v1/gift-codes/lookup', { body: { cinema_id: cinema.id, code } });
    update(() => ({ items: [found], next_cursor: null }));
  });
  const replace = (changed: GiftCode) =>
    update(page => ({ ...page, items: page.items.map(item => (item.id === changed.id ? changed : item)) }));
  const block = useSubmit(async () => {
    replace(await call('post', '/v1/gift-codes/{id}/block', { path: { id: toBlock!.id } }));
    setToBlock(undefined);
  });
  const reverse = useSubmit(async () => {
    replace(await call('post', '/v1/gift-codes/{id}/reverse', { path: { id: toReverse!.id } }));
    setToReverse(undefined);
  });
  const onIssued = (item: GiftCode) => {
    setIssued(item);
    void reload();
  };
  const time = (at: string | null | undefined) => {
    const local = at && localTime(cinema.time_zone, at);
    return local && `${shortDate(local)}, ${clockTime(local)}`;
  };

  if (!data) return problem ? <ProblemPage problem={problem} retry={reload} /> : <div class="loading" />;
  return (
    <>
      <h1 class="staff-title">{text.title}</h1>
      <p class="soft">
        {text.scope} <a href="/staff/import?kind=gift-cards">{text.importCards}</a>
      </p>
      <div class="issue-forms">
        <IssueCard cinema={cinema} onIssued={onIssued} />
        <IssueVoucher cinema={cinema} onIssued={onIssued} />
      </div>
      <form class="find-code" onSubmit={search.run}>
        <Field label={text.find} name="code" autocomplete="off" spellcheck={false} value={code} onText={setCode} />
        <Button type="submit" busy={search.busy}>
          {text.search}
        </Button>
      </form>
      <CodeNote problem={search.problem ?? older.problem ?? problem} />
      {data.items.length ? (
        <div class="table" tabIndex={0} role="region" aria-label={text.title}>
          <table>
            <thead>
              <tr>
                {[text.issued, text.worth, text.left, text.validFrom, text.validUntil, text.block, text.sale].map(
                  head => (
                    <th key={head} scope="col">
                      {head}
                    </th>
                  ),
                )}
              </tr>
            </thead>
            <tbody>
              {data.items.map(item => (
                <tr key={item.id}>
                  <td>{time(item.created_at)}</td>
                  <th scope="row">{worth(item)}</th>
                  <td>{left(item)}</td>
                  <td>{time(item.voucher?.valid_from)}</td>
                  <td>{time(item.voucher?.valid_until)}</td>
                  <td>
                    {item.blocked ? text.blocked : <Button onClick={() => setToBlock(item)}>{text.block}</Button>}
                  </td>
                  <td>
                    {item.cinema_id !== cinema.id
                      ? text.soldElsewhere
                      : item.gift_card?.reversed
                        ? text.reversed
                        : isUnused(item) && <Button onClick={() => setToReverse(item)}>{text.reverse}</Button>}
                  </td>
                </tr>
              ))}
            </tbody>
          </table>
        </div>
      ) : (
        <p class="soft">{text.none}</p>
      )}
      {data.next_cursor && (
        <p class="actions">
          <Button busy={older.busy} onClick={older.run}>
            {text.older}
          </Button>
        </p>
      )}
      {issued && (
        <Dialog title={text.newCode} onClose={() => setIssued(undefined)}>
          <p class="new-code">{issued.code}</p>
          <p>{worth(issued)}</p>
          <p class="notice">{text.shownOnce}</p>
          {issued.gift_card && (
            <Print
              primary
              label={paper.printGiftCard}
              print={() => printGiftCard({ cinema, card: { ...issued, ...issued.gift_card! } })}
            />
          )}
        </Dialog>
      )}
      {toReverse && (
        <Dialog title={worth(toReverse)} onClose={() => setToReverse(undefined)}>
          <p>
            {text.blockWarning} {toReverse.gift_card?.paid_with === 'cash' && text.leavesDrawer}
            {toReverse.gift_card?.reservation_id && text.refundsOnline}
          </p>
          <Note problem={reverse.problem} />
          <p class="actions">
            <Button primary busy={reverse.busy} onClick={reverse.run}>
              {text.reverse}
            </Button>
          </p>
        </Dialog>
      )}
      {toBlock && (
        <Dialog title={worth(toBlock)} onClose={() => setToBlock(undefined)}>
          <p>{text.blockWarning}</p>
          <CodeNote problem={block.problem} />
          <p class="actions">
            <Button primary busy={block.busy} onClick={block.run}>
              {text.block}
            </Button>
          </p>
        </Dialog>
      )}
    </>
  );
}

mountStaff(text.title, GiftCodes);
