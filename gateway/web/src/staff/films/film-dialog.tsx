// One film: its form if the visitor may change it, and else its facts with the offer of an own copy.

import { useState } from 'preact/hooks';

import { call } from '../../api/client.ts';
import type { Cinema, Film } from '../../api/types.ts';
import { filmFacts } from '../../customer/browse/film-facts.tsx';
import { films as text } from '../../text/films.ts';
import { Button } from '../../ui/button.tsx';
import { Dialog } from '../../ui/dialog.tsx';
import { Confirm, ifMatch } from '../frame/form.tsx';
import { isAdmin, isManager, isPlanner, isPlannerOfRegion } from '../frame/workplace.ts';
import { FilmForm } from './film-form.tsx';
import { FilmPoster } from './film-poster.tsx';
import { OtherCinemas } from './other-cinemas.tsx';

interface Props {
  /** `undefined` for a new film. */
  film: Film | undefined;
  cinema: Cinema | undefined;
  company: string | undefined;
  onSaved: (film: Film) => void;
  onPoster: (film: Film) => void;
  onDeleted: (film: Film) => void;
  onClose: () => void;
}

export function FilmDialog({ film, cinema, company, onSaved, onPoster, onDeleted, onClose }: Props) {
  const [step, setStep] = useState<'copy' | 'delete'>();
  const mayAdd = !!company && (cinema ? isPlanner() : isManager());
  const isOwn = mayAdd && film?.company_id === company;
  if (!film || step === 'copy') {
    const start: Partial<Film> = { ...film, company_id: isAdmin() ? null : (company ?? null) };
    delete start.id;
    return (
      <Dialog key="new" title={text.add} onClose={onClose}>
        <div class="wide-dialog">
          <FilmForm film={start} cinema={cinema} onSaved={onSaved} />
        </div>
      </Dialog>
    );
  }
  const remove = async () => {
    await call('delete', '/v1/movies/{id}', { path: { id: film.id }, headers: ifMatch(film.version) });
    onDeleted(film);
  };
  const others = film.company_id && <OtherCinemas film={film.id} company={film.company_id} here={cinema} />;
  const deleteButton = (
    <button type="button" class="button danger" onClick={() => setStep('delete')}>
      {text.delete}
    </button>
  );
  return (
    <>
      <Dialog title={film.title} onClose={onClose}>
        <div class="wide-dialog">
          {(isAdmin() || isOwn) && others}
          {isAdmin() || isOwn ? (
            <FilmForm film={film} cinema={cinema} onSaved={onSaved} actions={deleteButton} />
          ) : (
            <div class="film-facts">
              <p>{filmFacts(film)}</p>
              {film.synopsis && <p>{film.synopsis}</p>}
              <p class="soft">{film.company_id ? text.foreignHint : text.sharedHint}</p>
              {mayAdd && <Button onClick={() => setStep('copy')}>{text.copy}</Button>}
            </div>
          )}
          {(isAdmin() || isOwn || (!film.company_id && isPlannerOfRegion())) && (
            <FilmPoster film={film} region={cinema?.region} onChange={onPoster} />
          )}
        </div>
      </Dialog>
      {step === 'delete' && (
        <Confirm
          title={text.deleteTitle(film.title)}
          action={text.delete}
          onConfirm={remove}
          onClose={() => setStep(undefined)}
        >
          <p>{text.deleteHint}</p>
          {others}
        </Confirm>
      )}
    </>
  );
}
