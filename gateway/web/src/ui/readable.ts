/** The address that the gateway names as canonical (pages/links.rs). Only its id selects the page. */
export function readable(folder: 'films' | 'cinemas' | 'shows', id: string, name: string): string {
  const start = [...name.toLowerCase()].slice(0, 50).join('');
  return encodeURI(`/${folder}/${[...(start.match(/[\p{Alphabetic}\p{N}]+/gu) ?? []), id].join('-')}`);
}
