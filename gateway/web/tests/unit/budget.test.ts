// What each built page makes a visitor download. Needs `npm run build` first.

import assert from 'node:assert/strict';
import { existsSync, readFileSync } from 'node:fs';
import { test } from 'node:test';
import { gzipSync } from 'node:zlib';

import { htmlFile } from '../../dev/languages.ts';
import { languages } from '../../src/text/language.ts';

const dist = new URL('../../dist/', import.meta.url);
const size = (path: string) => gzipSync(readFileSync(new URL(path, dist)), { level: 9 }).length / 1000;

/** kB of script, styles and HTML after gzip, and the number of files. */
function weigh(page: string) {
  const html = readFileSync(new URL(page, dist), 'utf8');
  const files = [...html.matchAll(/(?:src|href)="\/(assets\/[^"]+)"/g)].map(match => match[1]!);
  const total = (end: string) => files.filter(file => file.endsWith(end)).reduce((sum, file) => sum + size(file), 0);
  return { script: total('.js'), styles: total('.css'), html: size(page), files: files.length + 1 };
}

const BUDGETS = {
  show: 25,
  home: 30,
  film: 30,
  cinema: 30,
  reservation: 30,
  reservations: 30,
  receipts: 30,
  'gift-cards': 30,
  'gift-order': 30,
  waiting: 30,
  legal: 30,
  foyer: 30,
  account: 30,
  'sign-in': 30,
  'mail-link': 30,
  invitation: 30,
  operator: 60,
  'operator-shows': 60,
  'operator-show': 60,
  staff: 80,
  'staff-counter': 80,
  'staff-till': 80,
  'staff-gift-codes': 80,
  'staff-import': 80,
  'staff-door': 80,
  'staff-shows': 80,
  'staff-films': 80,
  'staff-prices': 80,
  'staff-cinemas': 80,
  'staff-settings': 80,
  'staff-halls': 80,
  'staff-hall': 80,
  'staff-bookings': 80,
  'staff-reports': 80,
  'staff-team': 80,
  'staff-users': 80,
  'staff-policy': 80,
  'staff-keys': 80,
  'staff-news': 80,
  'staff-webhooks': 80,
  'staff-devices': 80,
  'staff-pin': 80,
  'staff-enrol': 80,
  'staff-first-admin': 80,
  'staff-companies': 80,
  'staff-health': 80,
  'staff-audit': 80,
  'staff-owed': 80,
  'staff-shop': 80,
  'staff-web-site': 80,
};

for (const [page, budget] of Object.entries(BUDGETS)) {
  const builds = Object.keys(languages).map(language => htmlFile(`${page}.html`, language));
  for (const file of builds.filter((name, at) => at === 0 || existsSync(new URL(name, dist)))) {
    test(`${file} stays within its budget`, t => {
      const { script, styles, html, files } = weigh(file);
      t.diagnostic(
        `${script.toFixed(1)} kB of script, ${styles.toFixed(1)} kB of CSS, ${html.toFixed(1)} kB of HTML, ${files} files`,
      );
      assert.ok(
        script <= budget && styles <= (budget > 60 ? 8 : budget > 30 ? 6 : 4) && html <= 3,
        `${script} ${styles} ${html}`,
      );
      // With the layout and the event stream, a show's page makes six requests.
      if (page === 'show') assert.ok(files <= 4, `${files} files`);
    });
  }
}

test('the widget has at most 10 kB with its styles and languages, and uses no storage', t => {
  t.diagnostic(`${size('widget.js').toFixed(1)} kB`);
  assert.ok(size('widget.js') <= 10);
  assert.doesNotMatch(readFileSync(new URL('widget.js', dist), 'utf8'), /cookie|Storage/);
});
