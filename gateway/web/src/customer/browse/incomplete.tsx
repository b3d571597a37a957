import { browse } from '../../text/browse.ts';
import { ui } from '../../text/ui.ts';
import { Button } from '../../ui/button.tsx';

export const Incomplete = ({ retry }: { retry: () => void }) => (
  <p class="notice" role="alert">
    {browse.incomplete} <Button onClick={retry}>{ui.retry}</Button>
  </p>
);
