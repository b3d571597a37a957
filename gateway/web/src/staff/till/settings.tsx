// The printer of this device, and the list of the keys.

import { useState } from 'preact/hooks';

import { chooseLanguage, language, staffLanguages } from '../../text/language.ts';
import { till as text } from '../../text/till.ts';
import { Button } from '../../ui/button.tsx';
import { Dialog } from '../../ui/dialog.tsx';
import { keepPrintSettings, PAPERS, type PrintSettings, printSettings } from '../paper/settings.ts';

export function SettingsDialog({ onClose }: { onClose: () => void }) {
  const [settings, setSettings] = useState(printSettings);
  const change = (part: Partial<PrintSettings>) => {
    keepPrintSettings({ ...settings, ...part });
    setSettings({ ...settings, ...part });
  };
  return (
    <Dialog title={text.settings} onClose={onClose}>
      <div class="wide-dialog fields">
        <div>
          <fieldset class="field">
            <legend>{text.paper}</legend>
            {PAPERS.map(paper => (
              <label key={paper} class="check">
                <input
                  type="radio"
                  name="paper"
                  checked={settings.paper === paper}
                  onChange={() => change({ paper })}
                />
                {text.papers[paper]}
              </label>
            ))}
          </fieldset>
          <fieldset class="field">
            <legend>{text.afterSale}</legend>
            {(['tickets', 'receipt'] as const).map(name => (
              <label key={name} class="check">
                <input type="checkbox" checked={settings[name]} onChange={() => change({ [name]: !settings[name] })} />
                {text.prints[name]}
              </label>
            ))}
          </fieldset>
        </div>
        <dl class="shortcuts">
          {text.keys.map(([key, effect]) => (
            <div key={key}>
              <dt>
                <kbd>{key}</kbd>
              </dt>
              <dd>{effect}</dd>
            </div>
          ))}
        </dl>
      </div>
      <p class="actions">
        {document.fullscreenEnabled && !document.fullscreenElement && (
          <Button onClick={() => void document.documentElement.requestFullscreen().then(onClose, onClose)}>
            {text.fullScreen}
          </Button>
        )}
        {Object.entries(staffLanguages).map(
          ([code, name]) =>
            code !== language && (
              <Button key={code} lang={code} onClick={() => chooseLanguage(code)}>
                {name}
              </Button>
            ),
        )}
      </p>
    </Dialog>
  );
}
