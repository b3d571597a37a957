// Shows and edits a list of roles, each with the place where it applies.

import { useContext, useRef } from 'preact/hooks';

import type { Problem } from '../../api/problem.ts';
import { roleName, roles as roleText } from '../../text/roles.ts';
import { team } from '../../text/team.ts';
import { SelectField } from '../frame/fields.tsx';
import { concerns, FormProblem } from '../frame/form.tsx';
import { type Directory, type Grant, grantName, placeName, type Platform, type Scope } from './directory.ts';

const text = team.roles;

export const explain = (problem: Problem): string | undefined => team.problems[problem.code];

export const RoleList = ({ grants, directory }: { grants: Grant[]; directory: Directory }) => (
  <ul>
    {grants.map(grant => (
      <li key={JSON.stringify(grant)}>{grantName(grant, directory)}</li>
    ))}
  </ul>
);

/** What a form offers. The first role and its first place are the defaults. */
export interface Offer {
  directory: Directory;
  roles: string[];
  placesFor: (role: string) => [Scope, string][];
  most: number;
}

export function teamOffer(directory: Directory, company: string): Offer {
  const own = directory.cinemas.filter(({ company_id }) => company_id === company);
  const cinemas = own.map(({ id, name }): [Scope, string] => [{ cinema_id: id }, name]);
  return {
    directory,
    roles: ['employee', 'manager', 'owner', 'partner'],
    placesFor: role => [[{}, roleText.allCinemas], ...(role === 'owner' ? [] : cinemas)],
    most: 10,
  };
}

/** The same limits as the API has for each predefined role. */
export function platformOffer(platform: Platform): Offer {
  type Places = [Scope, string][];
  const everywhere: Places = [[{}, text.everywhere]];
  const companies: Places = platform.companies.map(({ id, name }) => [{ company_id: id }, text.wholeCompany(name)]);
  const cinemas: Places = platform.cinemas.map(({ id, company_id, name }) => [{ company_id, cinema_id: id }, name]);
  const regions: Places = platform.regions.map(region => [{ region }, text.region(region)]);
  const placesFor = (role: string) => {
    if (['admin', 'operator', 'customer'].includes(role)) return everywhere;
    if (role === 'owner' || role === 'newsletter') return companies;
    return [...companies, ...cinemas, ...regions, ...(role === 'employee' || role === 'manager' ? [] : everywhere)];
  };
  return { directory: platform, roles: platform.roles, placesFor, most: 100 };
}

const keyOf = ({ region, company_id, cinema_id }: Scope) => [region, company_id, cinema_id].join('/');

/** This role at `wanted`, or at its first place if it cannot apply there. */
function grantAt(offer: Offer, role: string, wanted?: string): Grant {
  const places = offer.placesFor(role).map(([scope]) => scope);
  return { role, ...(places.find(scope => keyOf(scope) === wanted) ?? places[0]) };
}

export const firstGrant = (offer: Offer): Grant => grantAt(offer, offer.roles[0]!);

interface Props {
  offer: Offer;
  /** The list's path in the request; empty if the list is the whole body. */
  name: string;
  value: Grant[];
  onChange: (value: Grant[]) => void;
}

export function RolesField({ offer, name, value, onChange }: Props) {
  const errors = useContext(FormProblem)?.errors ?? [];
  const element = useRef<HTMLFieldSetElement>(null);
  /** The button that had the focus may go with the change. */
  const changeRows = (rows: Grant[]) => {
    onChange(rows);
    requestAnimationFrame(() => [...(element.current?.querySelectorAll('select') ?? [])].at(-2)?.focus());
  };
  const row = (grant: Grant, index: number) => {
    const path = `${name}[${index}]`;
    const numbered = (label: string) => (index ? `${label} ${index + 1}` : label);
    const set = (role: string, place: string) =>
      onChange(value.map((one, at) => (at === index ? grantAt(offer, role, place) : one)));
    const places = new Map(offer.placesFor(grant.role).map(([scope, label]) => [keyOf(scope), label]));
    if (!places.has(keyOf(grant))) places.set(keyOf(grant), placeName(grant, offer.directory) ?? text.everywhere);
    const ofPlace = errors.find(error => concerns(error, path) && error.field !== `${path}.role`);
    return (
      <div key={index} class="role-row">
        <SelectField
          label={numbered(text.role)}
          name={`${path}.role`}
          value={grant.role}
          options={[...new Set([...offer.roles, grant.role])].map(role => [role, roleName(role)] as const)}
          onChange={role => set(role, keyOf(grant))}
        />
        <SelectField
          label={numbered(text.where)}
          name={ofPlace?.field ?? `${path}.cinema_id`}
          value={keyOf(grant)}
          options={[...places]}
          onChange={place => set(grant.role, place)}
        />
        {value.length > 1 && (
          <button
            type="button"
            class="close"
            aria-label={text.remove(index + 1)}
            onClick={() => changeRows(value.filter((_, at) => at !== index))}
          >
            ×
          </button>
        )}
        {Object.hasOwn(text.hints, grant.role) && <p class="hint">{text.hints[grant.role]}</p>}
      </div>
    );
  };
  return (
    <fieldset ref={element} class="roles-field">
      {value.map(row)}
      {value.length < offer.most && (
        <button type="button" class="link" onClick={() => changeRows([...value, firstGrant(offer)])}>
          {text.add}
        </button>
      )}
    </fieldset>
  );
}
