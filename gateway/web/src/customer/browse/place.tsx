// The chosen cinema in the page's header, and the dialog that changes it.

import { render } from 'preact';
import { useLayoutEffect, useState } from 'preact/hooks';

import { browse } from '../../text/browse.ts';
import { Dialog } from '../../ui/dialog.tsx';
import { useLoad } from '../../ui/hooks.ts';
import { shop } from '../../ui/shop.ts';
import { CinemaList } from './cinema-list.tsx';
import { loneCinema } from './cinemas.ts';

interface Props {
  name: string;
  addressOf?: (id: string) => string;
}

function Place({ name, addressOf }: Props) {
  const [isOpen, setOpen] = useState(false);
  const { data: lone } = useLoad(loneCinema);
  if (lone) return name === shop.name || name === browse.allCinemas ? null : <p>{name}</p>;
  return (
    <>
      <button
        type="button"
        class="opens"
        aria-haspopup="dialog"
        title={browse.chooseCinema}
        onClick={() => setOpen(true)}
      >
        {name}
      </button>
      {isOpen && (
        // Outside a section, the dialog's header would be a second banner.
        <section>
          <Dialog title={browse.chooseCinema} onClose={() => setOpen(false)}>
            <CinemaList addressOf={addressOf} />
          </Dialog>
        </section>
      )}
    </>
  );
}

export function usePlace(name: string | undefined, addressOf?: Props['addressOf']): void {
  useLayoutEffect(() => {
    if (name) render(<Place name={name} addressOf={addressOf} />, document.getElementById('place')!);
  }, [name]);
}
