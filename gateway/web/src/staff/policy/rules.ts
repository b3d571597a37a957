// Reads the policy's rules by role. Pure.

import type { components } from '../../api/schema.d.ts';

export type Rule = components['schemas']['Rule'];
export type Policy = Pick<components['schemas']['Policies'], 'items' | 'includes' | 'rights' | 'version'>;

export const rightOf = ({ resource, action }: Rule) => `${resource}:${action}`;
export const keyOf = (rule: Rule) => `${rule.role} ${rule.region} ${rightOf(rule)}`;

export function ruleFor(role: string, right: string, region = '*'): Rule {
  const [resource = '', action = ''] = right.split(':');
  return { role, region, resource, action };
}

/** One right in all regions: what a check box stands for. */
export const isPlain = ({ region, resource, action }: Rule) => region === '*' && resource !== '*' && action !== '*';

export const ownRights = ({ items }: Policy, role: string): string[] =>
  items.filter(rule => rule.role === role && isPlain(rule)).map(rightOf);

/** The rule by which a role has a right in all regions even without its check box: one with `*`, or of an included role. */
export function sourceOf({ items, includes }: Policy, role: string, right: string): Rule | undefined {
  const roles = new Set([role]);
  for (const one of roles) for (const link of includes) if (link.role === one) roles.add(link.includes);
  const { resource, action } = ruleFor(role, right);
  return items.find(
    rule =>
      roles.has(rule.role)
      && rule.region === '*'
      && !(rule.role === role && isPlain(rule))
      && ['*', resource].includes(rule.resource)
      && ['*', action].includes(rule.action),
  );
}

/** The policy after one change, which raises its version by one. */
export const edited = (policy: Policy, rule: Rule, isAdded: boolean): Policy => ({
  ...policy,
  version: policy.version + 1,
  items: isAdded ? [...policy.items, rule] : policy.items.filter(one => keyOf(one) !== keyOf(rule)),
});
