import { legal } from '../text/legal.ts';
import { shop } from './shop.ts';

/** Links to the legal texts that the shop has. */
export const LegalLinks = ({ newTab }: { newTab?: boolean }) =>
  shop.texts.length ? (
    <p class="legal-links">
      {shop.texts.map(name => (
        <a key={name} href={`/legal/${shop.company}#${name}`} target={newTab ? '_blank' : undefined}>
          {legal.texts[name]}
        </a>
      ))}
    </p>
  ) : null;
