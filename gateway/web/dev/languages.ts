// Builds a page once for each language, so that a visitor downloads the texts of one. The sources import English texts.

import { existsSync } from 'node:fs';
import { dirname, join } from 'node:path';
import type { Plugin } from 'vite';

/** Where the built HTML of a page is. */
export const htmlFile = (page: string, language: string): string =>
  language === 'en' ? `pages/${page}` : `pages/${language}/${page}`;

/** Vite's environments are named `client`, `client_de`, `staff_de` and so on. */
export const environmentName = (group: string, language: string): string =>
  language === 'en' ? group : `${group}_${language}`;
const languageIn = (environment: { name: string }): string | undefined => environment.name.split('_')[1];

export function translate(): Plugin {
  return {
    name: 'marquee-translate',
    enforce: 'pre',
    resolveId: {
      filter: { id: /^\.\/en\// },
      handler(source, importer = '') {
        const language = languageIn(this.environment);
        if (!language) return undefined;
        const translated = source.replace('/en/', `/${language}/`);
        const file = join(dirname(importer), translated);
        if (!existsSync(file)) this.error(`The translation ${file} is missing.`);
        return this.resolve(translated, importer);
      },
    },
    generateBundle: {
      order: 'post',
      handler(_, bundle) {
        const language = languageIn(this.environment);
        if (!language) return;
        for (const [name, file] of Object.entries(bundle)) {
          if (file.type !== 'asset' || !name.startsWith('pages/')) continue;
          const source = String(file.source).replace('<html lang="en"', `<html lang="${language}"`);
          this.emitFile({ type: 'asset', fileName: htmlFile(name.slice('pages/'.length), language), source });
          Reflect.deleteProperty(bundle, name);
        }
      },
    },
  };
}
