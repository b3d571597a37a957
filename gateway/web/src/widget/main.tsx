// The widget: the element `marquee-programme`, and the script tag that inserts one. docs/cinema/web-site.md describes both.
//
// Invariant: it runs in other people's pages. It stores nothing, calls only the origin of its script, and must not import
// `text/language.ts`, which reads their storage and sets a cookie.

import { fill } from './jsx.ts';
import { type Feed, Programme } from './programme.tsx';
import { languageAt, schemeAt } from './site.ts';
import styles from './widget.css?inline';
import { WORDS } from './words.ts';

const TAG = 'marquee-programme';
const TIMEOUT_MS = 25_000;
const REFRESH_MS = 120_000;

const script = document.currentScript as HTMLScriptElement;
const { origin } = new URL(script.src);
const darkDevice = matchMedia('(prefers-color-scheme: dark)');
// Unlike a `style` element, this needs no exception in the site's content security policy.
const sheet = new CSSStyleSheet();
sheet.replaceSync(styles);

class Widget extends HTMLElement {
  readonly #box = document.createElement('div');
  readonly #choice: { day?: string } = {};
  /** The text of the feed that is displayed. */
  #shown = '';
  #timer = 0;
  readonly #followSite = () => {
    this.#box.className = `box ${schemeAt(this, this.#box)}`;
  };
  readonly #observer = new MutationObserver(this.#followSite);

  constructor() {
    super();
    const root = this.attachShadow({ mode: 'open' });
    root.adoptedStyleSheets = [sheet];
    root.append(this.#box);
  }

  connectedCallback() {
    this.#followSite();
    // Sites switch to dark with the device, or with an attribute near the root.
    darkDevice.addEventListener('change', this.#followSite);
    addEventListener('load', this.#followSite);
    for (const one of [document.documentElement, document.body, this])
      this.#observer.observe(one, { attributes: true });
    this.#timer = window.setInterval(() => {
      // A new list would take the focus from somebody who uses the keyboard.
      if (!document.hidden && !this.#box.querySelector(':focus-visible')) void this.#load();
    }, REFRESH_MS);
    void this.#load();
  }

  disconnectedCallback() {
    darkDevice.removeEventListener('change', this.#followSite);
    removeEventListener('load', this.#followSite);
    this.#observer.disconnect();
    clearInterval(this.#timer);
  }

  async #load() {
    const [box, language] = [this.#box, languageAt(this)];
    const words = WORDS[language];
    const cinema = `/cinemas/${encodeURIComponent(this.dataset.cinema?.trim() || '-')}`;
    box.lang = language;
    if (!this.#shown)
      fill(
        box,
        <p class="state loading" role="status">
          {words.loading}
        </p>,
      );
    try {
      const request = { credentials: 'omit', signal: AbortSignal.timeout(TIMEOUT_MS) } as const;
      const response = await fetch(`${origin}/v1${cinema}/feed.json`, request);
      const text = await response.text();
      if (!response.ok) throw new Error(response.status === 404 ? 'data-cinema names no cinema' : text);
      if (text === this.#shown) return;
      const feed = JSON.parse(text) as Feed;
      const { light = null, dark = null } = feed.brand;
      box.style.setProperty('--accent', light && dark && `light-dark(${light.accent},${dark.accent})`);
      box.style.setProperty('--on-accent', light && dark && `light-dark(${light.on_accent},${dark.on_accent})`);
      fill(box, <Programme feed={feed} language={language} origin={origin} choice={this.#choice} />);
      // `scrollIntoView` would also move the site's page.
      const day = box.querySelector<HTMLElement>('[aria-pressed=true]');
      day?.parentElement!.scrollTo(day.offsetLeft + (day.offsetWidth - day.parentElement!.offsetWidth) / 2, 0);
      this.#shown = text;
    } catch (error) {
      console.warn(TAG, error);
      // An older programme stays.
      if (this.#shown) return;
      fill(
        box,
        <div class="state">
          <p role="alert">{words.failed}</p>
          <button onClick={() => void this.#load()}>{words.retry}</button>
          <a href={origin + cinema} target="_blank">
            {words.shop}
          </a>
        </div>,
      );
    }
  }
}

function insert(): void {
  const widget = document.createElement(TAG);
  Object.assign(widget.dataset, script.dataset);
  if (document.body.contains(script)) script.after(widget);
  else document.body.append(widget);
}

if (!customElements.get(TAG)) customElements.define(TAG, Widget);
if ('cinema' in script.dataset) {
  if (script.closest('head') && document.readyState === 'loading') addEventListener('DOMContentLoaded', insert);
  else insert();
}
