// Navigation and footer of every page.

import { type Visitor, visitor } from '../api/session.ts';
import { chooseLanguage, type Language, language, languages, staffLanguages } from '../text/language.ts';
import { ui } from '../text/ui.ts';
import { useStore } from './hooks.ts';
import { LegalLinks } from './legal-links.tsx';
import { shop } from './shop.ts';

const Link = ({ to, children }: { to: string; children: string }) => (
  <a href={to} aria-current={location.pathname === to ? 'page' : undefined}>
    {children}
  </a>
);

const hasRole = (person: Visitor | undefined, ...wanted: string[]) =>
  !!person?.roles.some(({ role }) => wanted.includes(role));

export function Navigation() {
  const person = useStore(visitor);
  const isOperator = hasRole(person, 'operator', 'admin');
  const isStaff = hasRole(person, 'employee', 'manager', 'owner', 'admin');
  // Phones have space for two or three links. The logo leads to the films as well.
  return (
    <>
      {!(isOperator && isStaff) && <Link to="/">{ui.films}</Link>}
      {isOperator && <Link to="/operator">{ui.operator}</Link>}
      {isStaff && <Link to="/staff">{ui.staff}</Link>}
      {!isOperator && !isStaff && <Link to="/reservations">{ui.tickets}</Link>}
      {person && !person.guest ? (
        <Link to="/account">{ui.account}</Link>
      ) : (
        <a href={signInAddress()} aria-current={location.pathname === '/sign-in' ? 'page' : undefined}>
          {ui.signIn}
        </a>
      )}
    </>
  );
}

/** Address of the sign-in page that returns to the current page. */
export function signInAddress(): string {
  const here = location.pathname + location.search;
  return here === '/' || here.startsWith('/sign-in') ? '/sign-in' : `/sign-in?next=${encodeURIComponent(here)}`;
}

export const Footer = () => (
  <>
    {shop.texts.length ? <LegalLinks /> : <p>{ui.claim}</p>}
    <p class="languages">
      {(
        Object.keys(/^\/(staff|operator|setup)/.test(location.pathname) ? staffLanguages : languages) as Language[]
      ).map(code => (
        <button
          key={code}
          type="button"
          lang={code}
          aria-pressed={code === language}
          onClick={() => chooseLanguage(code)}
        >
          {languages[code]}
        </button>
      ))}
    </p>
  </>
);
