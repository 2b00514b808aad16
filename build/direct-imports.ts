import { readFile } from 'node:fs/promises';
import { dirname, resolve } from 'node:path';
import type { Plugin } from 'esbuild';
import { withLazyProblemTexts } from './lazy-problem-texts.ts';

const mantine = resolve('node_modules/@mantine/core/esm/index.mjs');

const literal = String.raw`(?:'(?:[^'\\]|\\.)*'|"(?:[^"\\]|\\.)*")`;
const settingText = new RegExp(String.raw`\babout: \{\s*en: ${literal},\s*zh: ${literal},?\s*\}`, 'g');
/** The same as the first key of `setting(schema, {…})`: a component's own `about` is shown in the UI. */
const componentSettingText = new RegExp(String.raw`(?<=,\s*\{\s*)${settingText.source}`, 'g');
const fieldText = new RegExp(String.raw`\.describe\(\s*${literal},?\s*\)`, 'g');
/** A template literal without a nested one. */
const template = '`[^`\\\\]*`';
const commandLineText = new RegExp(String.raw`\bcli:\s*(?:${literal}|${template})(?=\s*[,}])`, 'g');

/** Strips the CLI wording of remedies, which the UI never shows. */
const withoutCommands = (path: string, source: string): string =>
  /shared[\\/](.*[\\/])?problems([\\/]|\.ts$)/.test(path) ? source.replace(commandLineText, "cli: ''") : source;

/** Makes a module's exported function declarations throw, so that the bundler drops what only they use. */
export const withEmptyFunctions = (source: string): string =>
  source.replace(/^export function (\w+)\(.*?^\}$/gms, "export function $1() { throw new Error('$1 is not in the UI'); }");

/** Strips schema descriptions that only docs/spec.md and docs/json.md show: the UI loads all schemas with its first page. */
const withoutReference = (path: string, source: string): string =>
  source
    .replace(
      /spec[\\/](cluster-spec\.ts$|sections[\\/])/.test(path) ? settingText : componentSettingText,
      "about: { en: '', zh: '' }",
    )
    .replace(fieldText, '');

/**
 * Rewrites two imports in the UI's sources, which would make its first load a third larger. Through Mantine's index, esbuild
 * puts the components of all screens into the first script. And it keeps all of zod's `z`, with messages in fifty languages, unless
 * that is imported as a namespace. Also leaves out texts that the UI never shows.
 */
export const directImports: Plugin = {
  name: 'direct-imports',
  async setup(build) {
    const index = await readFile(mantine, 'utf8');
    const files = new Map(
      [...index.matchAll(/^import \{ (.+) \} from "(\..+)";$/gm)].flatMap(([, names = '', file = '']) =>
        names.split(', ').map((name) => [name, resolve(dirname(mantine), file)] as const),
      ),
    );
    const direct = (name: string) => `import { ${name} } from ${JSON.stringify(files.get(name) ?? '@mantine/core')};`;
    // every zod schema refers to its JSON Schema converter, and the UI converts none
    build.onLoad({ filter: /zod[\\/]v4[\\/]core[\\/]json-schema-processors\.js$/ }, async ({ path }) => {
      const source = await readFile(path, 'utf8');
      return { contents: source.replace(/^export const (\w+Processor) =/gm, 'export const $1 = undefined; const $1Unused =') };
    });
    build.onLoad({ filter: /zod[\\/]v4[\\/]core[\\/]to-json-schema\.js$/ }, async ({ path }) => ({
      contents: withEmptyFunctions(await readFile(path, 'utf8')),
    }));
    build.onLoad({ filter: /\.tsx?$/ }, async ({ path }) => ({
      loader: path.endsWith('x') ? 'tsx' : 'ts',
      contents: withoutReference(path, withoutCommands(path, withLazyProblemTexts(path, await readFile(path, 'utf8'))))
        .replace("import { z } from 'zod';", "import * as z from 'zod';")
        .replace(/import \{([^}]+)\} from '@mantine\/core';/, (_, names: string) =>
          (names.match(/\w[\w ]*\w/g) ?? []).map(direct).join(' '),
        ),
    }));
  },
};
