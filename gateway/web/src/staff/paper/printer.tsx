/// <reference types="vite/client" />
// Prints slips in place of the page. On a roll each `section` is a page, after which the printer cuts. The size of the page
// is left to the driver, because Chromium would centre a smaller one on the driver's paper.

import { type ComponentChildren, render } from 'preact';

import styles from './paper.css?inline';
import { printSettings } from './settings.ts';

// The styles come with this script, which most pages load only when they print.
const sheet = new CSSStyleSheet();
sheet.replaceSync(styles);
document.adoptedStyleSheets.push(sheet);

/** One job for all slips. */
export async function printSlips(slips: ComponentChildren): Promise<void> {
  const paper = document.createElement('div');
  paper.id = 'paper';
  paper.dataset.paper = printSettings().paper;
  render(<>{slips}</>, paper);
  if (!paper.firstElementChild) return;
  await Promise.all([...paper.querySelectorAll('img')].map(image => image.decode()));
  document.getElementById('paper')?.remove();
  document.body.append(paper);
  addEventListener('afterprint', () => paper.remove(), { once: true });
  window.print();
}
