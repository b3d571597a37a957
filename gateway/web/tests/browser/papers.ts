// An order in a company's own shop, and independent readers of its mail, its PDF and screenshots.

import { execFileSync } from 'node:child_process';
import { fileURLToPath } from 'node:url';
import type { Page } from 'playwright-core';

import type { Cinema, Film } from '../../src/api/types.ts';
import { here, post, put, until } from './api.ts';
import { newCinema, unique } from './fixtures.ts';
import { canReadMails, rawMailTo } from './platform.ts';

export const canReadPapers = canReadMails && !!process.env.E2E_PYTHON;

type Pdf = { text: string; codes: string[]; pictures: number }[];
interface Found {
  picture: string[];
  programme: Found['mail']['calendar'][];
  pdf: Pdf;
  mail: {
    types: string[];
    from: string[][];
    reply_to: string;
    text: string;
    /** With its pictures as `data:` URLs. */
    html: string;
    codes: string[];
    pdf: Pdf;
    calendar: Record<'uid' | 'summary' | 'location' | 'dtstart' | 'dtend', string> & { sequence: number };
  };
}

export function read<Kind extends keyof Found>(kind: Kind, input: Buffer | string): Found[Kind] {
  const script = fileURLToPath(new URL('../../../../tests/papers/read.py', import.meta.url));
  return JSON.parse(execFileSync(process.env.E2E_PYTHON!, [script, kind], { input, encoding: 'utf8' })) as Found[Kind];
}

export async function readMail(address: string, subject: string) {
  await until(() => Promise.resolve(!!rawMailTo(address, subject)));
  return read('mail', rawMailTo(address, subject)!);
}

/** A moon on a dark ground, in base64. */
const drawn = (page: Page, height: number, type: string) =>
  page.evaluate(
    ({ height, type }) => {
      const canvas = Object.assign(document.createElement('canvas'), { width: 200, height });
      const pen = canvas.getContext('2d')!;
      for (const [colour, x, radius] of [
        ['#14224f', 100, 400],
        ['#ffb84d', 100, 70],
        ['#14224f', 135, 55],
      ] as const) {
        pen.fillStyle = colour;
        pen.beginPath();
        pen.arc(x, 100, radius, 0, 7);
        pen.fill();
      }
      return canvas.toDataURL(type).split(',')[1]!;
    },
    { height, type },
  );

/** A cinema with popcorn, whose company has this shop and a logo, and a film with a poster. `page` draws the pictures. */
export async function brandedCinema(page: Page, shop: object, title: string, place: Partial<Cinema>) {
  const { id: company_id } = await post('/v1/companies', { name: unique('Moonlight') });
  await put(`/v1/companies/${company_id}/shop?confirm=true`, { ...shop, logo: await drawn(page, 200, 'image/png') });
  const cinema = await newCinema('Roxy', here, { company_id, ...place });
  const { currency } = cinema;
  await put(`/v1/cinemas/${cinema.id}/price-card`, {
    currency,
    rules: [{ name: 'Regular', prices: [{ seat_type: 'standard', category: 'adult', amount: 1250 }] }],
    terms: { items: [{ code: 'popcorn', label: 'Popcorn', price: { amount: 450, currency }, tax_ppm: 70_000 }] },
  });
  const film = await post<Film>('/v1/movies', { title, runtime_min: 100, company_id });
  await put(`/v1/movies/${film.id}/poster`, { image: await drawn(page, 300, 'image/webp') });
  const hall = await post(`/v1/cinemas/${cinema.id}/halls`, { name: 'Studio', grid: { rows: 4, seats: 8 } });
  return { cinema, showing: { hall_id: hall.id, movie_id: film.id, audio_language: 'fr', subtitle_language: 'en' } };
}
