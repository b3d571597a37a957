import { useCallback, useEffect, useState } from 'preact/hooks';

import { useEvery } from '../staff/frame/use-every.ts';
import { waitingAdmissions } from './memory.ts';
import { type Conflict, upload } from './upload.ts';

const UPLOAD_MS = 10_000;

/** Uploads the admissions that this device decided alone, as soon as it can. */
export function useUploads(): { waiting: number; conflicts: Conflict[]; sync: () => void } {
  const [waiting, setWaiting] = useState(0);
  const [conflicts, setConflicts] = useState<Conflict[]>([]);
  const sync = useCallback(() => {
    const count = async () => setWaiting((await waitingAdmissions()).flatMap(({ tickets }) => tickets).length);
    void count().then(async () => {
      const found = navigator.onLine ? await upload() : [];
      // Calls during one upload get the same conflicts.
      if (found.length) setConflicts(before => [...new Set([...before, ...found])]);
      await count();
    });
  }, []);
  useEvery(UPLOAD_MS, sync);
  useEffect(() => {
    sync();
    addEventListener('online', sync);
    return () => removeEventListener('online', sync);
  }, [sync]);
  return { waiting, conflicts, sync };
}
