import { readdirSync } from 'node:fs';
import { defineConfig, type EnvironmentOptions, type Plugin } from 'vite';

import { gateway, gatewayAddress } from './dev/gateway.ts';
import { environmentName, translate } from './dev/languages.ts';
import { shell } from './dev/shell.ts';
import { swagger } from './dev/swagger.ts';
import { widget } from './dev/widget.ts';
import { languages, staffLanguages } from './src/text/language.ts';

const pages = readdirSync(new URL('pages', import.meta.url)).filter(name => name.endsWith('.html'));
const isForStaff = (name: string) => name.startsWith('staff');
const proxy = { '/v1': { target: gatewayAddress(), changeOrigin: false } };

/**
 * Replaces Vite's helper for `import()`, which loads the styles of the imported script. Ours have none, and the helper is
 * larger than what a customer page saves.
 */
function plainImports(): Plugin {
  return {
    name: 'marquee-plain-imports',
    enforce: 'pre',
    load: id => (id.includes('vite/preload-helper') ? 'export const __vitePreload = load => load();' : undefined),
  };
}

/**
 * Gives the dialogs that change paid seats, and the show page's lazy parts, their own copy of the modules that they share
 * with that page. Otherwise these would become more files of the page, which every customer loads during an on-sale.
 */
function copySeatMap(): Plugin {
  const copied = /src\/(seat-map\/|customer\/show\/|text\/(\w+\/)?show\.)/;
  return {
    name: 'marquee-copy-seat-map',
    apply: 'build',
    enforce: 'pre',
    async resolveId(source, importer) {
      if (
        !importer
        || !/(\/((change|exchange|seats|contact)-dialog|places|seat-list|still-held|lost-seats)\.tsx|\?copy)$/.test(
          importer,
        )
      )
        return undefined;
      const found = await this.resolve(source, importer);
      return found && copied.test(found.id) ? `${found.id}?copy` : undefined;
    },
    // The dialog links its styles itself.
    load: id => (id.endsWith('.css?copy') ? '' : undefined),
  };
}

/** One build of the wanted pages for each language. `PAGE_LANGUAGES=en,de` leaves out the others. */
function builds(
  group: string,
  names: object,
  isWanted: (page: string, language: string) => boolean,
): [string, EnvironmentOptions][] {
  return Object.keys(names)
    .filter(language => language === 'en' || (process.env.PAGE_LANGUAGES?.includes(language) ?? true))
    .map(language => {
      const name = environmentName(group, language);
      const input = pages.filter(page => isWanted(page, language)).map(page => `pages/${page}`);
      return [name, { consumer: 'client', build: { emptyOutDir: name === 'client', rolldownOptions: { input } } }];
    });
}

export default defineConfig({
  appType: 'custom',
  plugins: [shell(), gateway(), plainImports(), translate(), copySeatMap(), swagger(), widget()],
  oxc: { jsx: { runtime: 'automatic', importSource: 'preact' } },
  server: { port: 9300, proxy },
  preview: { port: 9300, proxy },
  build: {
    // The first versions with `light-dark()`, `@property` and `<dialog>`.
    target: ['chrome123', 'firefox128', 'safari17.5'],
    modulePreload: { polyfill: false },
    assetsInlineLimit: 0,
    reportCompressedSize: false,
    rolldownOptions: {
      output: {
        // A page loads one script that all pages share, its own, and those that related pages share.
        codeSplitting: {
          groups: [
            { name: 'films', test: /src\/ui\/(poster|business-day|runtime|readable)/ },
            { name: 'facts', test: /src\/(ui|text(\/\w+)?)\/show-facts/, priority: 1 },
            { name: 'fields', test: /src\/ui\/(dialog|field|person-fields)/, priority: 1 },
            { name: 'lines', test: /src\/(order\/(lines|places)|text\/(\w+\/)?places)/ },
            { name: 'operator', test: /src\/(operator\/[^/]+$|text\/(\w+\/)?operator)/ },
            { name: 'staff', test: /src\/(staff\/frame|text\/(\w+\/)?staff)/ },
            {
              // Without the modules that a show's page does not use, since that page has the smallest budget.
              name: 'shared',
              test: /node_modules\/preact|src\/(api(?!\/pages)|ui(?!\/(poster|business-day|runtime|deadline|show-facts|signed-in|dialog|field|person-fields|hall-attributes|local-film|readable)))\/|src\/text\/(\w+\/)?(ui|legal|problems|language)/,
              priority: 2,
            },
          ],
        },
      },
    },
  },
  // Staff pages are a build of their own. In a common one, whatever they share with a customer page, such as the seat
  // map, would become one more file of that page.
  builder: {},
  environments: Object.fromEntries([
    ...builds(
      'client',
      languages,
      (name, language) => !isForStaff(name) && (language in staffLanguages || !name.startsWith('operator')),
    ),
    ...builds('staff', staffLanguages, isForStaff),
  ]),
});
