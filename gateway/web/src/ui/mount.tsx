// Renders a page into the elements of dev/body.html.

import { type ComponentType, render } from 'preact';

import { resume } from '../api/session.ts';
import { Footer, Navigation } from './frame.tsx';
import { shop } from './shop.ts';
import { Toasts } from './toast.tsx';
import { Waiting } from './waiting.tsx';

export function mount(Page: ComponentType): void {
  void resume();
  mountWithoutSession(Page);
}

/** Saves new visitors a request. The page must call `resume` before it takes a visitor for a stranger. */
export function mountWithoutSession(Page: ComponentType): void {
  const fill = (id: string, Part: ComponentType) => {
    const host = document.getElementById(id)!;
    host.textContent = '';
    render(<Part />, host);
  };
  fill('nav', Navigation);
  fill('main', Page);
  fill('footer', Footer);
  fill('messages', () => (
    <>
      <Waiting />
      <Toasts />
    </>
  ));
}

export function setTitle(title: string): void {
  document.title = `${title} – ${shop.name}`;
}

/** The `{id}` of the page's address, without the words before it. */
export const idInAddress = () => decodeURIComponent(location.pathname.split(/[/-]/).at(-1)!);
