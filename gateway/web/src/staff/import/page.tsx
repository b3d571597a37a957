// Imports films, a programme, gift cards or sold tickets from a file.

import { useState } from 'preact/hooks';

import type { Cinema } from '../../api/types.ts';
import { imports as text } from '../../text/imports.ts';
import { SelectField } from '../frame/fields.tsx';
import { mountOffice } from '../frame/staff-page.tsx';
import { PageHead } from '../frame/table.tsx';
import { isAdmin, isManager, isPlanner } from '../frame/workplace.ts';
import { type Chosen, FileChooser } from './file-chooser.tsx';
import { Preview } from './preview.tsx';
import { type Kind, KINDS } from './upload.ts';

const kind: Kind = KINDS.find(known => known === new URLSearchParams(location.search).get('kind')) ?? 'films';

function Import({ cinema }: { cinema: Cinema | undefined }) {
  const [chosen, setChosen] = useState<Chosen>();
  const [owner, setOwner] = useState(isAdmin() ? '' : (cinema?.company_id ?? ''));
  const isFilms = kind === 'films';
  const obstacle = !isManager()
    ? text.onlyManagers
    : !isFilms && (cinema ? !isPlanner() && text.onlyManagers : text.needsCinema);
  return (
    <>
      <PageHead title={text.title} lead={text.lead} />
      <nav class="office-tabs" aria-label={text.what}>
        {KINDS.map(other => (
          <a key={other} href={`?kind=${other}`} aria-current={other === kind ? 'page' : undefined}>
            {text.kinds[other].name}
          </a>
        ))}
      </nav>
      {obstacle ? (
        <p class="blank">{obstacle}</p>
      ) : (
        <div class="stack import">
          <section class="panel">
            <h2>{isFilms ? text.file : text.fileFor(cinema!.name)}</h2>
            <p>{text.kinds[kind].about}</p>
            <FileChooser kind={kind} chosen={chosen} onChoose={setChosen} />
            {isFilms && isAdmin() && cinema && (
              <SelectField
                label={text.owner}
                name="company_id"
                value={owner}
                onChange={setOwner}
                options={[
                  ['', text.sharedFilms],
                  [cinema.company_id, text.ownFilms(cinema.name)],
                ]}
              />
            )}
          </section>
          {chosen && (
            <Preview
              key={`${chosen.number} ${owner}`}
              kind={kind}
              file={chosen.content}
              path={isFilms ? '/v1/movies/import' : `/v1/cinemas/${cinema!.id}/imports/${kind}`}
              query={isFilms ? { company_id: owner, country: cinema?.country ?? undefined } : {}}
            />
          )}
        </div>
      )}
    </>
  );
}

mountOffice(text.title, Import);
