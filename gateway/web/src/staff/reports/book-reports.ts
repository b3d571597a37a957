// The address of each report for accountants, and the columns that the page shows of it.

import type { PathOf } from '../../api/client.ts';
import type { books } from '../../text/en/books.ts';

export type ReportName = keyof typeof books.reports;
export type Column = keyof typeof books.columns;

const SALES = '/v1/cinemas/{id}/reports/sales';
const TAXED = ['gross', 'tax', 'net'] as const;
const MOVEMENT: Column[] = ['at_local', 'kind', 'method', 'reference', 'amount', 'rounding'];

export const REPORTS: Record<ReportName, { path: PathOf<'get'>; by?: string; columns: Column[] }> = {
  films: { path: SALES, by: 'film', columns: ['business_date', 'title', 'tickets', ...TAXED] },
  categories: { path: SALES, by: 'category', columns: ['business_date', 'kind', 'code', 'tickets', ...TAXED] },
  taxes: { path: SALES, by: 'tax_rate', columns: ['business_date', 'tax_name', 'tax_percent', 'taxable', ...TAXED] },
  channels: { path: SALES, by: 'channel', columns: ['business_date', 'channel', 'tickets', ...TAXED] },
  methods: {
    path: '/v1/cinemas/{id}/reports/methods',
    columns: [
      'business_date',
      'method',
      'paid',
      'refunded',
      'refunded_manually',
      'charged_back',
      'total',
      'gift_cards_sold',
      'other_cinemas_cards',
    ],
  },
  movements: { path: '/v1/cinemas/{id}/reports/movements', columns: MOVEMENT },
  distributor: {
    path: '/v1/cinemas/{id}/reports/distributor',
    columns: ['business_date', 'title', 'starts_at_local', 'category', 'admissions', ...TAXED],
  },
  shifts: {
    path: '/v1/cinemas/{id}/reports/shifts',
    columns: [
      'cashier_name',
      'opened_at_local',
      'closed_at_local',
      'opening_float',
      'expected',
      'counted',
      'difference',
      'cash_sales',
      'cash_refunds',
      'owed_cash_handed_out',
      'put_in',
      'taken_out',
      'terminal_expected',
      'terminal_difference',
      'sales_without_tickets',
      'gift_card_sales',
      'cancellations',
      'used_tickets_canceled',
      'late',
      'rounding',
      'cashier',
    ],
  },
  unassigned: { path: '/v1/cinemas/{id}/reports/unassigned-cash', columns: MOVEMENT },
  used: {
    path: '/v1/cinemas/{id}/reports/used-cancellations',
    columns: ['at_local', 'reference', 'seats', 'refunded', 'cashier'],
  },
  owed: { path: '/v1/cinemas/{id}/reports/owed-money', columns: ['paid_at_local', 'reference', 'reason', 'amount'] },
  payouts: {
    path: '/v1/payouts',
    columns: ['arrival_date', 'account', 'gross', 'refunds', 'disputes', 'fee', 'unmatched', 'net'],
  },
  payoutLines: { path: '/v1/payout-lines', columns: ['id', 'kind', 'matched', 'amount', 'fee', 'net'] },
};

export const isOfCinema = (name: ReportName) => REPORTS[name].path.includes('{id}');

export interface Selection {
  name: ReportName;
  cinema: string;
  from: string;
  to: string;
  company: boolean;
}

export function reportAddress({ name, cinema, from, to, company }: Selection, format: string): string {
  const { path, by } = REPORTS[name];
  const query = new URLSearchParams(name === 'owed' ? { format } : { from, to, format });
  if (by) query.set('by', by);
  if (company) query.set('company', 'true');
  return `${path.replace('{id}', cinema)}?${query}`;
}
