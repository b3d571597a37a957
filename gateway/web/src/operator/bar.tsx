// The bar above the data of every operator page: the way to the other pages, the age of the data, and the pause. Its
// height is fixed, so that no message moves what is below the pointer.

import { operator as text } from '../text/operator.ts';
import { Button } from '../ui/button.tsx';
import { useStore } from '../ui/hooks.ts';
import { problemText } from '../ui/problem.tsx';
import { duration, useNow } from './age.ts';
import { otherGateways, standIn } from './ask.ts';
import type { Live } from './live.ts';

export const Bar = ({ live }: { live: Live<unknown> }) => (
  <div class="bar">
    <nav class="tabs" aria-label={text.regions}>
      <Tab to="/operator" name={text.regions} />
      <Tab to="/operator/shows" name={text.shows} />
    </nav>
    <Age live={live} />
    <Button onClick={live.togglePause}>{live.paused ? text.resume : text.pause}</Button>
  </div>
);

const Tab = ({ to, name }: { to: string; name: string }) => (
  <a href={to} aria-current={location.pathname === to ? 'page' : undefined}>
    {name}
  </a>
);

function Age({ live: { requestedAt, problem } }: { live: Live<unknown> }) {
  const age = duration(useNow() - requestedAt);
  const helper = useStore(standIn);
  if (!problem) {
    return (
      <p class="age">
        {text.updated(age)}
        {helper && <span role="status"> {text.standIn(helper.display_name)}</span>}
      </p>
    );
  }
  const isRejected = problem.status >= 400 && problem.status < 500;
  return (
    <p class="age bad">
      <span role="alert">{isRejected ? problemText(problem) : text.noAnswer}</span>{' '}
      {requestedAt > 0 && text.dataAge(age)}
      {!isRejected && <OtherGateways />}
    </p>
  );
}

const OtherGateways = () => (
  <>
    {' '}
    {text.openAt}{' '}
    {otherGateways().map(({ name, url, display_name }) => (
      <a key={name} href={url + location.pathname}>
        {display_name}
      </a>
    ))}
  </>
);
