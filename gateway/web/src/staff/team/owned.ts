import { visitor } from '../../api/session.ts';
import { isAdmin } from '../frame/workplace.ts';
import type { Company } from './directory.ts';

/** Whether the visitor may run this company. A role that the platform has added may, as far as pages can tell. */
export const mayRun = ({ id }: Company): boolean =>
  isAdmin()
  || !!visitor.value?.roles.some(
    ({ role, region, company_id, cinema_id }) =>
      !['customer', 'partner', 'operator', 'employee', 'manager', 'reader', 'newsletter'].includes(role)
      && !region
      && !cinema_id
      && (company_id ?? id) === id,
  );
