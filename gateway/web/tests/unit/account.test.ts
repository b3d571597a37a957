import assert from 'node:assert/strict';
import { test } from 'node:test';

import { Problem } from '../../src/api/problem.ts';
import { needsPassword, refusalOf } from '../../src/customer/account/refusal.ts';
import { languageOf } from '../../src/text/language.ts';

const required = new Problem(403, {
  code: 'password-required',
  errors: [{ field: 'current_password', message: 'is required for this change' }],
});

test('a missing password is asked for and not shown as an error', () => {
  assert.ok(needsPassword(required));
  assert.ok(!needsPassword(new Problem(403, { code: 'forbidden' })));
  assert.ok(!needsPassword(new Error('password-required')));
  assert.equal(refusalOf(required, 'Wrong.'), undefined);
});

test('a wrong password is shown at its field, and other problems stay as they are', () => {
  const wrong = refusalOf(new Problem(401, { code: 'invalid-credentials' }), 'Wrong.');
  assert.deepEqual(wrong?.errors, [{ field: 'current_password', message: 'Wrong.' }]);
  assert.equal(wrong.code, 'invalid-credentials');
  const taken = new Problem(409, { code: 'email-taken' });
  assert.equal(refusalOf(taken, 'Wrong.'), taken);
  assert.equal(refusalOf(undefined, 'Wrong.'), undefined);
});

test('an account’s language is recognised with and without a country', () => {
  assert.deepEqual(['de', 'de-AT', 'EN-gb', 'it', 'den', ''].map(languageOf), [
    'de',
    'de',
    'en',
    undefined,
    undefined,
    undefined,
  ]);
});
