import assert from 'node:assert/strict';
import { test } from 'node:test';

import { causeOf } from '../../src/staff/webhooks/words.ts';

void test('a failed delivery has a cause in words, with the status for the receiver’s developer', () => {
  const causes = {
    308: 'redirects',
    400: 'refused',
    403: 'denied',
    405: 'no events at',
    410: 'no more',
    429: 'busy',
    502: 'error',
  };
  for (const [status, words] of Object.entries(causes)) {
    assert.match(causeOf({ error: 'status', response_status: Number(status) })!, new RegExp(`${words}.*${status}`));
  }
  assert.equal(causeOf({ error: 'timeout', response_status: null }), 'The receiver did not respond in time.');
  assert.equal(causeOf({ error: null, response_status: 204 }), undefined);
});
