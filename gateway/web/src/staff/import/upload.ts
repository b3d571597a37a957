// Sends a file to one of the imports.

import { networkProblem, problemOf } from '../../api/problem.ts';
import type { components } from '../../api/schema.d.ts';
import { accessToken } from '../../api/session.ts';

export type Report = components['schemas']['ImportReport'];
export type Row = Report['rows'][number];
export type Question = Report['questions'][number];

export const KINDS = ['films', 'programme', 'gift-cards', 'tickets'] as const;
export type Kind = (typeof KINDS)[number];

export const MAX_BYTES = 8 * 1024 * 1024;

/** How the user wants the file to be read. The server decides what is absent. */
export interface Reading {
  /** The field of each column; empty for one to ignore. */
  columns?: string[];
  /** The choice for each question. */
  answers?: Record<string, string>;
  sheet?: string;
  headerLine?: number | undefined;
  charset?: string;
}

export function addressOf(path: string, reading: Reading, more: Record<string, string | undefined>): string {
  const query = {
    ...more,
    columns: reading.columns?.join(','),
    answers: Object.entries(reading.answers ?? {})
      .map(answer => answer.join(':'))
      .join(','),
    sheet: reading.sheet,
    header_line: reading.headerLine?.toString(),
    charset: reading.charset,
  };
  const stated = Object.entries(query).filter((pair): pair is [string, string] => !!pair[1]);
  return `${path}?${new URLSearchParams(stated).toString()}`;
}

/** The API's client sends only JSON. */
export async function upload(address: string, file: Blob, rejected?: string): Promise<Report> {
  const token = await accessToken(rejected);
  const headers = { authorization: `Bearer ${token}`, 'content-type': 'application/octet-stream' };
  const response = await fetch(address, { method: 'POST', headers, body: file }).catch(() => {
    throw networkProblem();
  });
  if (response.status === 401 && token && !rejected) return upload(address, file, token);
  if (!response.ok) throw await problemOf(response);
  return (await response.json()) as Report;
}
