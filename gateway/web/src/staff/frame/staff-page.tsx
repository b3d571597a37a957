// What all staff pages have in common: the sidebar, the search box, and the cinema that they are about.

import type { ComponentChildren } from 'preact';
import { useRef, useState } from 'preact/hooks';

import { visitor } from '../../api/session.ts';
import type { Cinema } from '../../api/types.ts';
import { NeedsSecondFactor } from '../../customer/sign-in/needs-second-factor.tsx';
import { staff as text } from '../../text/staff.ts';
import { useStore } from '../../ui/hooks.ts';
import { mount, setTitle } from '../../ui/mount.tsx';
import { ProblemPage } from '../../ui/problem.tsx';
import { SignedIn } from '../../ui/signed-in.tsx';
import { setPageCurrency } from '../../ui/time.ts';
import { type Link, sectionName, sections } from './menu.ts';
import { Search } from './search.tsx';
import { isStaff, mayAddCinemas, useWorkplace, type Workplace } from './workplace.ts';

interface Options {
  /** The sidebar stays folded, because the page needs the whole screen. */
  wide?: boolean;
  /** For `mountStaff`: what stands in for the page while there is no cinema. */
  Empty?: () => ComponentChildren;
  /** For `mountOffice`: the page keeps its state when another cinema is chosen. */
  ignoresCinema?: boolean;
}

/** Mounts a page about one cinema. */
export function mountStaff(
  title: string,
  Page: (props: { cinema: Cinema }) => ComponentChildren,
  options: Options = {},
): void {
  const { Empty = () => <NoCinema title={title} /> } = options;
  mountFramed(title, options, ({ cinema, cinemas }) =>
    cinema ? <Page key={cinema.id} cinema={cinema} /> : cinemas && <Empty />,
  );
}

/** Mounts a page that also works before there is a cinema. */
export function mountOffice(
  title: string,
  Page: (props: { cinema: Cinema | undefined; cinemas: Cinema[] }) => ComponentChildren,
  options: Options = {},
): void {
  mountFramed(title, options, ({ cinema, cinemas, problem }) => {
    // Accounts and films do not depend on the region whose cinemas cannot be listed.
    const known = cinemas ?? (problem && cinema && [cinema]);
    return known && <Page key={options.ignoresCinema ? '' : cinema?.id} cinema={cinema} cinemas={known} />;
  });
}

/** `undefined` while the workplace is unknown. */
type Content = (workplace: Workplace) => ComponentChildren;

function mountFramed(title: string, { wide = false }: Options, content: Content): void {
  setTitle(title);
  mount(() => (
    <SignedIn title={title}>
      <ForStaff title={title}>
        <Frame wide={wide} content={content} />
      </ForStaff>
    </SignedIn>
  ));
}

export function ForStaff({ title, children }: { title: string; children: ComponentChildren }) {
  if (isStaff(useStore(visitor))) return <>{children}</>;
  return (
    <section class="empty">
      <h1>{title}</h1>
      <NeedsSecondFactor otherwise={<p>{text.onlyStaff}</p>} />
    </section>
  );
}

export const NoCinema = ({ title }: { title: string }) => (
  <>
    <h1 class="staff-title">{title}</h1>
    <div class="blank">
      <p role="status">{mayAddCinemas() ? text.needsCinema : text.noCinema}</p>
      {mayAddCinemas() && (
        <a class="button primary" href="/staff/cinemas?new">
          {text.addCinema}
        </a>
      )}
    </div>
  </>
);

function Frame({ wide, content }: { wide: boolean; content: Content }) {
  const workplace = useWorkplace();
  const { cinema, cinemas = [], choose, problem, reload } = workplace;
  setPageCurrency(cinema?.currency, cinema?.country);
  const [isOpen, setOpen] = useState(false);
  const button = useRef<HTMLButtonElement>(null);
  const menu = sections(location.pathname);
  const tabs = menu.find(section => section.some(({ isHere }) => isHere)) ?? [];
  const closeOnEscape = (event: KeyboardEvent) => {
    if (event.key !== 'Escape' || !isOpen) return;
    setOpen(false);
    button.current!.focus();
  };
  return (
    <div class={wide ? 'office folded' : 'office'}>
      <div class="office-menu" onKeyDown={closeOnEscape}>
        <button ref={button} type="button" class="button small" aria-expanded={isOpen} onClick={() => setOpen(!isOpen)}>
          {text.menu}
        </button>
        <Links
          label={text.navigation}
          links={menu.map(section => ({ ...section[0]!, name: sectionName(section), isHere: section === tabs }))}
          class="sidebar"
        />
      </div>
      <div class="office-bar">
        <Search cinema={cinema} />
        {cinemas.length > 1 ? (
          <select
            aria-label={text.cinema}
            value={cinema?.id}
            onChange={event => choose(cinemas.find(({ id }) => id === event.currentTarget.value)!)}
          >
            {cinemas.map(({ id, name }) => (
              <option key={id} value={id}>
                {name}
              </option>
            ))}
          </select>
        ) : (
          cinema && <span>{cinema.name}</span>
        )}
      </div>
      <div class="office-page" onPointerDown={() => setOpen(false)}>
        <NeedsSecondFactor />
        {tabs.length > 1 && <Links label={text.sections} links={tabs} class="office-tabs" />}
        {content(workplace) ?? (problem ? <ProblemPage problem={problem} retry={reload} /> : <div class="loading" />)}
      </div>
    </div>
  );
}

const Links = ({ label, links, ...rest }: { label: string; links: Link[]; class: string }) => (
  <nav class={rest.class} aria-label={label}>
    {links.map(({ address, name, isHere }) => (
      <a key={address} href={address} aria-current={isHere ? 'page' : undefined}>
        {name}
      </a>
    ))}
  </nav>
);
