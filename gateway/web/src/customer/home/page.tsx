import { browse } from '../../text/browse.ts';
import { useLoad } from '../../ui/hooks.ts';
import { mount, setTitle } from '../../ui/mount.tsx';
import { loneCinema, rememberedCinema } from '../browse/cinemas.ts';
import { Front } from '../cinema/front.tsx';
import { Welcome } from './welcome.tsx';

function FirstVisit() {
  const { data } = useLoad(async () => ({ lone: await loneCinema() }));
  if (!data) return <div class="loading" />;
  return data.lone ? <Front id={data.lone} /> : <Welcome />;
}

const remembered = rememberedCinema();
setTitle(browse.homeTitle);
mount(remembered ? () => <Front id={remembered} Instead={FirstVisit} /> : FirstVisit);
