// The page that orders a gift card of a cinema.

import { read } from '../../api/client.ts';
import { resume } from '../../api/session.ts';
import { gifts as text } from '../../text/gifts.ts';
import { useLoad } from '../../ui/hooks.ts';
import { idInAddress, mount, setTitle } from '../../ui/mount.tsx';
import { ProblemPage } from '../../ui/problem.tsx';
import { setPageCurrency } from '../../ui/time.ts';
import { GiftForm } from './form.tsx';

const path = { id: idInAddress() };
const load = () =>
  Promise.all([read('/v1/cinemas/{id}', { path }), read('/v1/cinemas/{id}/gift-card-offer', { path }), resume()]);

function Buy() {
  const { data, problem, reload } = useLoad(load);
  if (!data) return problem ? <ProblemPage problem={problem} retry={reload} /> : <div class="loading" />;
  const [cinema, offer] = data;
  setPageCurrency(cinema.currency, cinema.country);
  return (
    <article class="gift">
      <h1>{text.card}</h1>
      <p>{offer.available ? text.lead : text.notSold}</p>
      {offer.available && <GiftForm cinema={cinema} offer={offer} />}
    </article>
  );
}

setTitle(text.card);
mount(Buy);
