import assert from 'node:assert/strict';
import { test } from 'node:test';

import { PALETTES } from '../../src/ui/poster/palette.ts';

/** Relative luminance as WCAG defines it. */
function luminance(colour: string): number {
  return [0.2126, 0.7152, 0.0722].reduce((sum, weight, i) => {
    const value = parseInt(colour.slice(1 + 2 * i, 3 + 2 * i), 16) / 255;
    return sum + weight * (value <= 0.04045 ? value / 12.92 : ((value + 0.055) / 1.055) ** 2.4);
  }, 0);
}

// A film's random id selects its palette, so the browser tests see only some of them.
test('text has enough contrast in every palette', () => {
  for (const { ground, paper } of PALETTES) {
    const ratio = (luminance(ground) + 0.05) / (luminance(paper) + 0.05);
    assert.ok(Math.max(ratio, 1 / ratio) >= 4.5, `${paper} on ${ground}`);
  }
});
