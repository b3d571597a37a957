import { useEffect, useRef, useState } from 'preact/hooks';

import { door as text } from '../text/door.ts';
import { Button } from '../ui/button.tsx';
import { useSubmit } from '../ui/hooks.ts';
import { lists } from './lists.ts';
import { watchCamera } from './reader.ts';
import { allowSound } from './signal.ts';

/** A code counts again after the camera has not seen it for this long. */
const SAME_CODE_MS = 3000;

const hasBarcodes = () => lists.value.some(({ tickets }) => tickets.some(({ barcode }) => barcode));

/** `onCode` is absent while the door is busy. */
export function Camera({ onCode }: { onCode: ((code: string) => void) | undefined }) {
  const [isWatching, setWatching] = useState(false);
  const video = useRef<HTMLVideoElement>(null);
  const stop = useRef<() => void>(undefined);
  const seen = useRef({ code: '', at: 0 });
  const report = useRef(onCode);
  report.current = onCode;
  useEffect(() => () => stop.current?.(), []);
  const onSeen = (code: string) => {
    const isSame = code === seen.current.code && performance.now() - seen.current.at < SAME_CODE_MS;
    if (!report.current && !isSame) return;
    seen.current = { code, at: performance.now() };
    if (!isSame) report.current?.(code);
  };
  const toggle = useSubmit(async () => {
    allowSound();
    stop.current?.();
    setWatching(!isWatching);
    if (isWatching || !video.current) return;
    try {
      stop.current = await watchCamera(video.current, onSeen, hasBarcodes);
    } catch (error) {
      setWatching(false);
      throw error;
    }
  });
  return (
    <>
      <div class={`camera ${isWatching ? 'on' : ''}`}>
        <video ref={video} muted playsInline aria-label={text.picture} />
        <Button primary={!isWatching} busy={toggle.busy} onClick={toggle.run}>
          {isWatching ? text.stopCamera : text.startCamera}
        </Button>
      </div>
      {toggle.problem && <p class="notice bad">{text.noCamera}</p>}
    </>
  );
}
