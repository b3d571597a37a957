import { useState } from 'preact/hooks';

import { saveFile } from '../../customer/reservation/save-file.ts';
import { imports as text } from '../../text/imports.ts';
import { type Kind, MAX_BYTES } from './upload.ts';

export interface Chosen {
  name: string;
  /** A copy, so that the import gets what the preview has shown even if the file changes. */
  content: Blob;
  /** Counts the choices. */
  number: number;
}

interface Props {
  kind: Kind;
  chosen: Chosen | undefined;
  onChoose: (chosen: Chosen | undefined) => void;
}

let choices = 0;

export function FileChooser({ kind, chosen, onChoose }: Props) {
  const [error, setError] = useState<string>();
  const choose = async (input: HTMLInputElement) => {
    const file = input.files?.[0];
    if (!file) return;
    const bytes = file.size <= MAX_BYTES ? await file.arrayBuffer().catch(() => undefined) : undefined;
    // Otherwise the same file could not be chosen again after a correction.
    input.value = '';
    setError(bytes ? undefined : file.size > MAX_BYTES ? text.tooLarge : text.unreadable);
    onChoose(bytes && { name: file.name, content: new Blob([bytes]), number: ++choices });
  };
  const saveExample = () => saveFile(new Blob([text.kinds[kind].example], { type: 'text/csv' }), `${kind}.csv`);
  return (
    <div class="field">
      {/* The input covers the label, so files can be dropped on it. */}
      <label class="drop">
        <input
          type="file"
          accept=".csv,.tsv,.txt,.xlsx,.xls,.ods,.json,.jsonl,.ndjson"
          aria-invalid={!!error}
          aria-describedby="file-notes"
          onChange={event => void choose(event.currentTarget)}
        />
        {chosen && <strong>{chosen.name}</strong>}
        <span class="button">{chosen ? text.chooseAnother : text.choose}</span>
      </label>
      <div id="file-notes">
        <p class="hint">
          {text.formats}{' '}
          <button type="button" class="link" onClick={saveExample}>
            {text.example}
          </button>
        </p>
        {error && (
          <p class="error" role="alert">
            {error}
          </p>
        )}
      </div>
    </div>
  );
}
