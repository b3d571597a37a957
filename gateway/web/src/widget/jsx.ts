// Takes the place of Preact, which would use half of the widget's budget: here JSX creates DOM nodes at once. Texts become
// text nodes and no HTML is parsed, so the widget also runs where a site requires Trusted Types.

import type { ComponentChildren } from 'preact';

type Props = { children?: ComponentChildren } & Record<string, unknown>;

/** All other tags are those of the posters' SVG. */
const HTML = /^(a|button|div|img|li|p|span|strong|ul)$/;

export function fill(parent: ParentNode, children: ComponentChildren): void {
  parent.replaceChildren(...(([children] as unknown[]).flat(9).filter(Boolean) as Node[]));
}

export function jsx(tag: string | ((props: Props) => unknown), props: Props): unknown {
  if (typeof tag !== 'string') return tag(props);
  const element = document.createElementNS(`http://www.w3.org/${HTML.test(tag) ? '1999/xhtml' : '2000/svg'}`, tag);
  const { children, ...attributes } = props;
  for (const [name, value] of Object.entries(attributes)) {
    if (typeof value === 'function') element.addEventListener(name.slice(2).toLowerCase(), value as EventListener);
    else if (value !== undefined) element.setAttribute(name, value as string);
  }
  fill(element, children);
  return element;
}

export const jsxs = jsx;
export const Fragment = ({ children }: Props) => children;
