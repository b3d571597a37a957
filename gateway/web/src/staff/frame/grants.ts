// What the roles in the access token mean for the staff pages. The API decides who may do what: these functions only hide
// cinemas and controls that it would refuse. Roles that a platform has added count as staff.

import type { Visitor } from '../../api/session.ts';
import type { Cinema } from '../../api/types.ts';

export type Grant = Visitor['roles'][number];

export const isForStaff = ({ role }: Grant) => role !== 'customer' && role !== 'operator';
export const isForPlanners = (grant: Grant) =>
  isForStaff(grant) && !['employee', 'reader', 'newsletter'].includes(grant.role);
/** Whether it is limited to one company or cinema. */
export const isScoped = (grant: Grant) => !!grant.company_id;

export const covers = (grant: Grant, cinema: Pick<Cinema, 'id' | 'region' | 'company_id'>) =>
  (grant.region ?? cinema.region) === cinema.region
  && (grant.company_id ?? cinema.company_id) === cinema.company_id
  && (grant.cinema_id ?? cinema.id) === cinema.id;
