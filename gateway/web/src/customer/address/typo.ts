// Guesses the address that was meant when its domain looks mistyped. Pure functions.

/** Also those that only resemble a common one, so that they are left alone. */
const DOMAINS = `gmail.com googlemail.com outlook.com hotmail.com yahoo.com icloud.com protonmail.com proton.me
  gmx.de gmx.net web.de t-online.de freenet.de posteo.de orange.fr wanadoo.fr laposte.net interia.pl docomo.ne.jp
  comcast.net btinternet.com mail.com email.com ymail.com`.split(/\s+/);
/** Shorter names differ by one letter from too many real ones. */
const SHORTEST_NAME = 5;

/** Whether one letter is wrong, missing or added, or two neighbours are swapped. */
function isOneSlip(typed: string, meant: string): boolean {
  let at = 0;
  while (at < typed.length && typed[at] === meant[at]) at++;
  const [a, b] = [typed.slice(at), meant.slice(at)];
  return [b, b.slice(1)].includes(a.slice(1)) || a === b.slice(1) || a.charAt(1) + a.charAt(0) + a.slice(2) === b;
}

/** Undefined if the address looks right. */
export function meantAddress(address: string): string | undefined {
  const [, person, typed] = /^(.+)@([^@]+)$/.exec(address.trim()) ?? [];
  if (!typed) return undefined;
  const domain = typed
    .toLowerCase()
    .replace(/\.(con|cmo|ocm|vom|xom|comm|cpm|cim)$/, '.com')
    .replace(/\.(nte|ent|ner)$/, '.net')
    .replace(/\.(dee|ed)$/, '.de');
  // Providers have domains in many countries, so another ending of two letters is no slip.
  const withoutCountry = (name: string) => name.replace(/\.\w\w$/, '.');
  const isNear = (known: string) =>
    known.indexOf('.') >= SHORTEST_NAME && isOneSlip(domain, known) && withoutCountry(domain) !== withoutCountry(known);
  const meant = DOMAINS.includes(domain) ? domain : (DOMAINS.find(isNear) ?? domain);
  return meant === typed.toLowerCase() ? undefined : `${person}@${meant}`;
}
