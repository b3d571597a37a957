// The dialog that is open.

import type { Show } from '../../api/types.ts';
import { planner as text } from '../../text/planner.ts';
import { Dialog } from '../../ui/dialog.tsx';
import { MoveDialog } from '../seating/move-dialog.tsx';
import { CancelShows, MoveShows, RepeatShows, ReplaceFilm } from './bulk-dialogs.tsx';
import { CancelBegun } from './cancel-begun.tsx';
import type { Desk, Open } from './desk.ts';
import { rebased, without } from './plan.ts';
import { PublishDialog } from './publish-dialog.tsx';
import { ShowDialog } from './show-dialog.tsx';
import { ShowForm } from './show-form.tsx';
import type { Programme } from './use-programme.ts';

const FOR_SELECTION = { move: MoveShows, replace: ReplaceFilm, repeat: RepeatShows, cancel: CancelShows };

export function Dialogs({ desk, programme, open }: { desk: Desk; programme: Programme; open: Open }) {
  const onClose = () => desk.open(undefined);
  switch (open.dialog) {
    case 'new':
      return (
        <Dialog title={text.add} onClose={onClose}>
          <div class="wide-dialog">
            <ShowForm desk={desk} initial={open.facts} onDone={onClose} />
          </div>
        </Dialog>
      );
    case 'show':
      return <ShowDialog desk={desk} item={open.item} errors={open.errors} onClose={onClose} />;
    case 'publish':
      return <PublishDialog desk={desk} programme={programme} onClose={onClose} />;
    case 'hall': {
      const onMoved = (show: Show) => {
        programme.put(show);
        if (desk.store.plan[show.id]) desk.store.reset(rebased(desk.store.plan, show));
        onClose();
      };
      return <MoveDialog show={open.show} hallId={open.hall} onMoved={onMoved} onClose={onClose} />;
    }
    case 'cancel-begun': {
      const onCanceled = (show: Show) => {
        programme.put(show);
        if (desk.store.plan[show.id]) desk.store.reset(without(desk.store.plan, [show.id]));
        onClose();
      };
      return <CancelBegun show={open.show} onCanceled={onCanceled} onClose={onClose} />;
    }
    default: {
      const ForSelection = FOR_SELECTION[open.dialog];
      return <ForSelection desk={desk} items={open.items} onClose={onClose} />;
    }
  }
}
