// Builds `/widget.js`: one classic script with its styles and all languages, which shares no file with the pages.

import { fileURLToPath } from 'node:url';
import { build, type Plugin, type ResolvedConfig, type Rolldown } from 'vite';

const source = (name: string) => fileURLToPath(new URL(`../src/widget/${name}`, import.meta.url));

async function bundle({ build: { target } }: ResolvedConfig): Promise<string> {
  const [built] = (await build({
    configFile: false,
    logLevel: 'warn',
    oxc: { jsx: { runtime: 'automatic', importSource: 'preact', development: false } },
    resolve: { alias: { 'preact/jsx-runtime': source('jsx.ts') } },
    build: { target, write: false, lib: { entry: source('main.tsx'), formats: ['iife'], name: 'widget' } },
  })) as Rolldown.RolldownOutput[];
  return built!.output[0].code;
}

export function widget(): Plugin {
  return {
    name: 'marquee-widget',
    applyToEnvironment: environment => environment.name === 'client',
    configureServer({ middlewares, config }) {
      middlewares.use('/widget.js', (_, response, next) => {
        bundle(config).then(code => response.setHeader('content-type', 'text/javascript').end(code), next);
      });
    },
    async generateBundle() {
      this.emitFile({
        type: 'asset',
        fileName: 'widget.js',
        source: await bundle(this.environment.getTopLevelConfig()),
      });
    },
  };
}
