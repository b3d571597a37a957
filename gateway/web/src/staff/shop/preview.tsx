import { useState } from 'preact/hooks';

import { legal } from '../../text/legal.ts';
import { shop as text } from '../../text/shop.ts';
import { propertiesOf } from './colours.ts';

/** The header, a link and a button, on a light and a dark screen. `logo` is a PNG file in base64, or empty. */
export function Preview({ name, colour, logo }: { name: string; colour: string; logo: string }) {
  const [isWide, setWide] = useState(false);
  return (
    <div class="previews" style={propertiesOf(colour)}>
      {(['light', 'dark'] as const).map(scheme => (
        <div key={scheme} role="img" aria-label={text.schemes[scheme]} style={{ colorScheme: scheme }}>
          <span class="brand own">
            {logo && (
              <img
                src={`data:image/png;base64,${logo}`}
                alt=""
                onLoad={({ currentTarget: image }) => setWide(image.naturalWidth >= 2 * image.naturalHeight)}
              />
            )}
            {!(logo && isWide) && <span>{name}</span>}
          </span>
          <span class="link">{legal.texts.terms}</span>
          <span class="button primary">{text.sampleButton}</span>
        </div>
      ))}
    </div>
  );
}
