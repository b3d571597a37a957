// The terms, the privacy notice and the imprint of a company's shop. Each has its name as its anchor.

import { useEffect } from 'preact/hooks';

import { read } from '../../api/client.ts';
import { legal as text } from '../../text/legal.ts';
import { useLoad } from '../../ui/hooks.ts';
import { idInAddress, mount, setTitle } from '../../ui/mount.tsx';
import { ProblemPage } from '../../ui/problem.tsx';
import { blocksOf } from './blocks.ts';

function Legal() {
  const { data: shop, problem, reload } = useLoad(() => read('/v1/brands/{id}', { path: { id: idInAddress() } }));
  useEffect(() => {
    if (!shop) return;
    document.getElementById(location.hash.slice(1))?.scrollIntoView();
  }, [shop]);
  if (!shop) return problem ? <ProblemPage problem={problem} retry={reload} /> : <div class="loading" />;
  const names = (['terms', 'privacy', 'imprint'] as const).filter(name => shop[name]);
  return (
    <article class="legal">
      <h1>{text.title}</h1>
      {!names.length && <p class="lead">{text.none}</p>}
      {names.length > 1 && (
        <p class="actions">
          {names.map(name => (
            <a key={name} href={`#${name}`}>
              {text.texts[name]}
            </a>
          ))}
        </p>
      )}
      {names.map(name => (
        <section key={name} id={name}>
          <h2>{text.texts[name]}</h2>
          {blocksOf(shop[name]!).map((block, at) =>
            block.isHeading ? <h3 key={at}>{block.text}</h3> : <p key={at}>{block.text}</p>,
          )}
        </section>
      ))}
    </article>
  );
}

setTitle(text.title);
mount(Legal);
