import assert from 'node:assert/strict';
import { test } from 'node:test';

import { actorOf, changesOf, type Line, predicateOf } from '../../src/staff/audit/sentence.ts';
import { ownRights, ruleFor, sourceOf } from '../../src/staff/policy/rules.ts';
import { audit as de } from '../../src/text/de/audit.ts';
import { audit as en } from '../../src/text/en/audit.ts';

const about = { cinema: 'Rex', time_zone: 'Europe/London', currency: 'GBP', film: 'Paper Moons', reference: 'K7M2' };
const line = (action: string, more: Partial<Line> = {}): Line => ({
  ...{ id: 'aud_1', at: '2026-11-18T10:00:00Z', actor: 'usr_1', actor_name: 'Ann', address: '', region: null },
  ...{ action, target: 'pay_1', before: null, after: null, about, ...more },
});
const sentence = (one: Line) => `${actorOf(one)} ${predicateOf(one, ({ role }) => role)}`;

void test('audit lines read as sentences, also with missing names and unknown actions', () => {
  const refund = line('payment.refund', { after: { amount: { amount: 450, currency: 'GBP' } } });
  assert.equal(sentence(refund), 'Ann refunded £4.50 of booking K7M2.');
  const joined = { after: { roles: [{ role: 'manager' }] }, target_name: 'Bo' };
  assert.equal(sentence(line('team.join', joined)), 'Ann added Bo to the team as manager.');
  assert.equal(sentence(line('team.join', { ...joined, target: 'usr_1' })), 'Ann joined the team as manager.');
  assert.equal(sentence(line('hall.delete', { before: { name: '{cinema}' } })), 'Ann deleted the hall “{cinema}”.');
  assert.equal(sentence(line('constructor')), 'Ann made the change constructor.');
  for (const action of Object.keys(en.actions)) {
    assert.doesNotMatch(sentence(line(action, { about: undefined, before: 3, after: [] })), /undefined|[{}]/);
  }
});

void test('each sentence has the same facts in both languages', () => {
  const facts = (texts: Record<string, string>) => Object.values(texts).map(text => text.match(/\{\w+\}/g)?.sort());
  assert.deepEqual(facts(de.actions), facts(en.actions));
});

void test('the details of a line are the values that have changed', () => {
  const card = (amount: number, version: number) => ({ version, name: 'Rex', prices: [{ category: 'adult', amount }] });
  assert.deepEqual(changesOf(line('show.prices', { before: card(900, 1), after: card(1050, 2) })), [
    { field: 'Prices › 1 › Amount', before: '£9.00', after: '£10.50' },
  ]);
});

void test('a role has the rights of included roles and of wildcards, but not those of one region', () => {
  const items = [ruleFor('clerk', 'refund:create'), ruleFor('boss', 'show:*'), ruleFor('boss', 'hall:write', 'eu')];
  const policy = { items, includes: [{ role: 'boss', includes: 'clerk' }], rights: [], version: 1 };
  const sources = ['refund:create', 'show:cancel', 'hall:write'].map(right => sourceOf(policy, 'boss', right)?.role);
  assert.deepEqual(sources, ['clerk', 'boss', undefined]);
  assert.deepEqual([ownRights(policy, 'boss'), ownRights(policy, 'clerk')], [[], ['refund:create']]);
});
