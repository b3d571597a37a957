import { address as text } from '../../text/address.ts';
import { meantAddress } from './typo.ts';

/** Offers the address that was probably meant. It never prevents the typed one. */
export function TypoHint({ email, onTake }: { email: string; onTake: (meant: string) => void }) {
  const meant = meantAddress(email);
  return (
    <div aria-live="polite">
      {meant && (
        <p class="notice">
          <button type="button" class="link" style={{ textAlign: 'left' }} onClick={() => onTake(meant)}>
            {text.meant(meant)}
          </button>
        </p>
      )}
    </div>
  );
}
