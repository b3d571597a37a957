// Chooses a logo. The browser draws it as a PNG file, so the server has only that format to read.

import { useRef, useState } from 'preact/hooks';

import { shop as text } from '../../text/shop.ts';
import { Button } from '../../ui/button.tsx';

const MAX_FILE_BYTES = 20_000_000;
const SIZE = { width: 900, height: 256 };
/** Below the API's limit, since the server adds a margin and compresses in its own way. */
const MAX_BASE64_CHARS = 240_000;

/** In base64. An SVG file in an image element runs no script and loads nothing. */
async function asPng(file: File): Promise<string> {
  if (file.size > MAX_FILE_BYTES) throw new RangeError('the file is too large');
  const image = Object.assign(new Image(), { src: URL.createObjectURL(file) });
  await image.decode().finally(() => URL.revokeObjectURL(image.src));
  // Only a photograph needs more than one attempt.
  for (const part of [1, 0.7, 0.4]) {
    const scale = part * Math.min(SIZE.width / image.width, SIZE.height / image.height);
    const [width, height] = [Math.round(image.width * scale), Math.round(image.height * scale)];
    const canvas = Object.assign(document.createElement('canvas'), { width, height });
    const context = canvas.getContext('2d')!;
    context.imageSmoothingQuality = 'high';
    context.drawImage(image, 0, 0, width, height);
    const png = canvas.toDataURL().split(',')[1];
    if (png && png.length <= MAX_BASE64_CHARS) return png;
  }
  throw new RangeError('the picture has no size');
}

export function LogoField({ value, onChange }: { value: string; onChange: (png: string) => void }) {
  const input = useRef<HTMLInputElement>(null);
  const [hasFailed, setFailed] = useState(false);
  const take = () => {
    const file = input.current!.files![0];
    // Otherwise the same file could not be chosen again.
    input.current!.value = '';
    setFailed(false);
    if (file) asPng(file).then(onChange, () => setFailed(true));
  };
  return (
    <div class="field logo-field">
      <input ref={input} type="file" accept="image/png,image/jpeg,image/webp,image/svg+xml" hidden onChange={take} />
      <p class="actions">
        <Button onClick={() => input.current!.click()}>{text.chooseLogo}</Button>
        {value && <Button onClick={() => onChange('')}>{text.removeLogo}</Button>}
      </p>
      <p class="hint">{text.logoHint}</p>
      {hasFailed && (
        <p class="notice bad" role="alert">
          {text.badLogo}
        </p>
      )}
    </div>
  );
}
