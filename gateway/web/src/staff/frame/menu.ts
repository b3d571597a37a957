// The sections of the back office, and who may use their pages.

import { staff as text } from '../../text/staff.ts';
import { isAdmin, isManager, isOwner, isPlanner, managesCompany } from './workplace.ts';

type Entry = [address: string, name: string, isAllowed: () => boolean];

const { pages } = text;
const everybody = () => true;

const ONLINE: Entry[] = [
  ['/staff/shop', pages.shop, isOwner],
  ['/staff/web-site', pages.webSite, isPlanner],
  ['/staff/news', pages.news, managesCompany],
  ['/staff/webhooks', pages.webhooks, isPlanner],
  ['/staff/keys', pages.keys, managesCompany],
];

/** The pages of a section are tabs. */
const SECTIONS: Entry[][] = [
  [['/staff', pages.overview, everybody]],
  [['/staff/till', pages.till, everybody]],
  [['/staff/door', pages.door, everybody]],
  [['/staff/shows', pages.shows, everybody]],
  [['/staff/films', pages.films, isManager]],
  [['/staff/prices', pages.prices, everybody]],
  [['/staff/halls', pages.halls, isPlanner]],
  [
    ['/staff/bookings', pages.bookings, everybody],
    ['/staff/owed', pages.owed, everybody],
  ],
  [['/staff/gift-codes', pages.giftCodes, isPlanner]],
  [['/staff/reports', pages.reports, isPlanner]],
  [['/staff/import', pages.import, isManager]],
  [
    ['/staff/team', pages.team, isOwner],
    ['/staff/users', pages.users, isAdmin],
    ['/staff/policy', pages.policy, isAdmin],
    ['/staff/audit', pages.audit, isManager],
  ],
  ONLINE,
  [
    ['/staff/settings', pages.settings, isPlanner],
    ['/staff/devices', pages.devices, isPlanner],
    ['/staff/cinemas', pages.cinemas, isManager],
    ['/staff/companies', pages.companies, isOwner],
    ['/staff/pin', pages.pin, everybody],
  ],
  [['/staff/health', pages.health, isAdmin]],
];

export interface Link {
  address: string;
  name: string;
  isHere: boolean;
}

/** The visitor's sections, each with at least one page. */
export const sections = (here: string): Link[][] =>
  SECTIONS.map(section =>
    section
      .filter(([, , isAllowed]) => isAllowed())
      .map(([address, name]) => ({
        address,
        name,
        isHere: here === address || (address !== '/staff' && here.startsWith(`${address}/`)),
      })),
  ).filter(section => section.length);

/** A section has the name of the first page that the visitor may use, unless no page stands for the others. */
export const sectionName = ([first]: Link[]): string =>
  ONLINE.some(([address]) => address === first!.address) ? text.online : first!.name;
