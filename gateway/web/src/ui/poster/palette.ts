// Colours and random numbers for generated posters, both derived from the film's id, so that a film always looks the
// same.

export interface Palette {
  ground: string;
  deep: string;
  bright: string;
  paper: string;
}

export const PALETTES: Palette[] = [
  ['#14224f', '#2f4fa8', '#ffb84d', '#fdf1d3'],
  ['#c93a26', '#7c1519', '#ffd27a', '#fff0dd'],
  ['#0d4a4f', '#1d8a85', '#ff7d54', '#f6ecd2'],
  ['#e9a82c', '#b8521b', '#2a1710', '#2a1710'],
  ['#38164a', '#7e3a93', '#ff9fb0', '#ffe9dc'],
  ['#173823', '#3f8050', '#f6d34d', '#eef3d6'],
  ['#cfe0e8', '#6d9cb5', '#e4502b', '#15303f'],
  ['#17171c', '#45454f', '#ef3f3a', '#f5f1e8'],
  ['#f0a3b2', '#c63e6b', '#fff2e4', '#3d0f2c'],
  ['#244fd1', '#142c82', '#ffd9c2', '#fff7ef'],
  ['#efe3cc', '#c9a97c', '#d8432a', '#28211c'],
  ['#5c1233', '#a32a4e', '#f7b267', '#ffeede'],
].map(([ground, deep, bright, paper]) => ({ ground, deep, bright, paper }) as Palette);

/** FNV-1a. */
export function hash(text: string): number {
  let value = 0x811c9dc5;
  for (let i = 0; i < text.length; i++) value = Math.imul(value ^ text.charCodeAt(i), 0x01000193);
  return value >>> 0;
}

/** A random number generator (xorshift) with values in [0, 1). */
export function chance(seed: number): () => number {
  let state = seed || 1;
  return () => {
    state ^= state << 13;
    state ^= state >>> 17;
    state ^= state << 5;
    return (state >>> 0) / 2 ** 32;
  };
}

export const paletteOf = (id: string): Palette => PALETTES[hash(id) % PALETTES.length]!;
