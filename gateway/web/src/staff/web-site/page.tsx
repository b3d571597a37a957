// What a cinema's own web site needs: the widget's tag with a preview, and the addresses of the feeds.

import { h } from 'preact';
import { useRef, useState } from 'preact/hooks';

import { call } from '../../api/client.ts';
import type { Cinema } from '../../api/types.ts';
import { language as own, languages } from '../../text/language.ts';
import { webSite as text } from '../../text/web-site.ts';
import { Button } from '../../ui/button.tsx';
import { useLoad } from '../../ui/hooks.ts';
import { toast } from '../../ui/toast.tsx';
import { SelectField } from '../frame/fields.tsx';
import { mountStaff } from '../frame/staff-page.tsx';
import { Loaded, PageHead } from '../frame/table.tsx';

/** The company's host, or else the gateway's public address. Staff may have reached this page by another. */
async function originOf({ id }: Cinema): Promise<string> {
  // A period without shows keeps the answer small.
  const feed = await call('get', '/v1/cinemas/{id}/feed.json', { path: { id }, query: { to: '2000-01-01' } });
  return new URL(feed.cinema.url).origin;
}

function WebSitePage({ cinema }: { cinema: Cinema }) {
  const [language, setLanguage] = useState('');
  const [theme, setTheme] = useState('');
  const data = Object.entries({ 'data-cinema': cinema.id, 'data-language': language, 'data-theme': theme }).filter(
    ([, value]) => value,
  );
  const attributes = data.map(([name, value]) => `${name}="${value}"`).join(' ');
  const feed = `/v1/cinemas/${cinema.id}/feed`;
  return (
    <>
      <PageHead title={text.title} lead={text.lead} />
      <Loaded of={useLoad(() => originOf(cinema))}>
        {origin => (
          <div class="web-site">
            <div class="stack">
              <section class="panel">
                <h2>{text.widget}</h2>
                <p class="hint">{text.widgetHint}</p>
                <div class="choices">
                  <SelectField
                    label={text.language}
                    name="language"
                    value={language}
                    onChange={setLanguage}
                    options={Object.entries({ '': text.automatic, ...languages })}
                  />
                  <SelectField
                    label={text.theme}
                    name="theme"
                    value={theme}
                    onChange={setTheme}
                    options={Object.entries({ '': text.automatic, ...text.themes })}
                  />
                </div>
                <Copy label={text.tag} value={`<script async src="${origin}/widget.js" ${attributes}></script>`} />
              </section>
              <section class="panel">
                <h2>{text.feeds}</h2>
                <p class="hint">{text.feedsHint}</p>
                <Copy label={text.json} value={`${origin}${feed}.json`} />
                <Copy label={text.calendar} value={`${origin}${feed}.ics?language=${language || own}`} />
              </section>
            </div>
            <div class="stack">
              <section class="panel">
                <h2>{text.preview}</h2>
                {h('marquee-programme', { key: attributes, ...Object.fromEntries(data) })}
              </section>
            </div>
          </div>
        )}
      </Loaded>
    </>
  );
}

function Copy({ label, value }: { label: string; value: string }) {
  const code = useRef<HTMLElement>(null);
  // If the browser refuses, the text is selected for copying by hand.
  const select = () => getSelection()!.selectAllChildren(code.current!);
  const copy = () => void navigator.clipboard.writeText(value).then(() => toast(text.copied), select);
  return (
    <div class="copy" role="group" aria-label={label}>
      <div>
        <strong>{label}</strong>
        <Button onClick={copy}>{text.copy}</Button>
      </div>
      <code ref={code}>{value}</code>
    </div>
  );
}

// The preview runs the file that other sites load.
document.head.append(Object.assign(document.createElement('script'), { src: '/widget.js' }));
mountStaff(text.title, WebSitePage);
