import { AxeBuilder } from '@axe-core/playwright';
import assert from 'node:assert/strict';
import type { Page } from 'playwright-core';

const PHONE = { width: 360, height: 740 };

/** Fails if the page has accessibility faults in light or dark, or is wider than a phone's screen. */
export async function check(page: Page, name: string): Promise<void> {
  // What is still loading would be missing on a fast machine and half there on a slow one.
  await page.locator('.loading, .unknown, .film-picture:empty').first().waitFor({ state: 'detached' });
  const size = page.viewportSize()!;
  await page.emulateMedia({ colorScheme: 'light' });
  const faults = await analyze(page, `${name}, light`);
  await page.emulateMedia({ colorScheme: 'dark' });
  await page.setViewportSize(PHONE);
  // Of all rules, only those for colours depend on the colour scheme.
  faults.push(...(await analyze(page, `${name}, dark on a phone`, 'color-contrast')));
  const tooWide = await page.evaluate(overflowing);
  await page.emulateMedia({ colorScheme: null });
  await page.setViewportSize(size);
  assert.equal(faults.join('\n'), '');
  assert.equal(tooWide, undefined, `${name} is wider than a phone's screen: ${tooWide}`);
}

/** Runs in the page. If it scrolls sideways, returns the last elements that reach beyond the window. */
async function overflowing(): Promise<string | undefined> {
  // The seat map adapts to a new size in the frame after it has observed it.
  for (let frame = 0; frame < 2; frame++) await new Promise(requestAnimationFrame);
  if (document.documentElement.scrollWidth <= innerWidth) return undefined;
  return [...document.querySelectorAll('body *:not(svg *)')]
    .filter(element => element.getBoundingClientRect().left + element.scrollWidth > innerWidth)
    .slice(-3)
    .map(element => element.outerHTML.slice(0, 140))
    .join('\n');
}

async function analyze(page: Page, name: string, rule?: string): Promise<string[]> {
  // The legacy mode does not look into frames, which the pages do not have, and is three times as fast.
  const axe = new AxeBuilder({ page }).options({ resultTypes: ['violations'] }).setLegacyMode(true);
  const { violations } = await (rule ? axe.withRules(rule) : axe).analyze();
  return violations.map(({ id, nodes }) => {
    const places = nodes.slice(0, 3).map(node => {
      const reason = node.failureSummary?.split('\n')[1] ?? '';
      return `${node.html.slice(0, 140)} ${reason}`;
    });
    return `${name}: ${id}: ${places.join('\n  ')}`;
  });
}
