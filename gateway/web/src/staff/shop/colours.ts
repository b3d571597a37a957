// Derives the accent colours for the preview, as common/src/brand/colour.rs does for customers.
//
// Invariant: whatever the colour, the accent has a contrast of 3:1 with the page, and text on it 4.5:1 (WCAG 2.2).

export type Scheme = 'light' | 'dark';

export interface Accent {
  accent: string;
  /** Text on the accent. */
  on: string;
  hover: string;
}

/** Of `--ground` and `--panel` in base.css, the one that is nearer to grey. */
export const BACKGROUNDS = { light: '#f4f5f8', dark: '#17171f' };
const [BLACK, WHITE] = ['#000000', '#ffffff'];

export const isColour = (text: string): boolean => /^#[0-9a-f]{6}$/i.test(text);

const channels = (colour: string) => [1, 3, 5].map(at => parseInt(colour.slice(at, at + 2), 16));

function luminance(colour: string): number {
  const [red, green, blue] = channels(colour).map(channel => {
    const value = channel / 255;
    return value <= 0.04045 ? value / 12.92 : ((value + 0.055) / 1.055) ** 2.4;
  });
  return 0.2126 * red! + 0.7152 * green! + 0.0722 * blue!;
}

export function contrast(a: string, b: string): number {
  const ratio = (luminance(a) + 0.05) / (luminance(b) + 0.05);
  return Math.max(ratio, 1 / ratio);
}

function mix(colour: string, other: string, percent: number): string {
  const goal = channels(other);
  const mixed = channels(colour).map((channel, i) => Math.round(channel + ((goal[i]! - channel) * percent) / 100));
  return `#${mixed.map(channel => channel.toString(16).padStart(2, '0')).join('')}`;
}

/** The colour, made darker or lighter only as far as the scheme needs. */
export function accentOf(colour: string, scheme: Scheme): Accent {
  const [away, background] = [scheme === 'light' ? BLACK : WHITE, BACKGROUNDS[scheme]];
  const standsOut = (candidate: string) => contrast(candidate, background) >= 3;
  let percent = 0;
  while (percent < 100 && !standsOut(mix(colour, away, percent))) percent += 2;
  const accent = mix(colour, away, percent);
  // One of the two always has at least 4.58:1.
  const on = contrast(accent, WHITE) >= 4.5 ? WHITE : BLACK;
  return { accent, on, hover: mix(accent, on === WHITE ? BLACK : WHITE, 15) };
}

/** The custom properties that give an element the shop's colour. None for a text that is no colour. */
export function propertiesOf(colour: string): Record<string, string> {
  if (!isColour(colour)) return {};
  const [light, dark] = [accentOf(colour, 'light'), accentOf(colour, 'dark')];
  const both = (name: keyof Accent) => `light-dark(${light[name]}, ${dark[name]})`;
  return { '--accent': both('accent'), '--on-accent': both('on'), '--accent-hover': both('hover') };
}
