// Builds everything that runs: `tsx build/bundle.ts`, or only a part with `tsx build/bundle.ts face` (or `programs`, `desktop`).
import { buildRenderer } from './renderer.ts';
import { buildDesktop, buildPrograms } from './programs.ts';
import { writeLegalFiles } from './third-party.ts';

const parts = { programs: buildPrograms, desktop: buildDesktop, face: buildRenderer };
const [requested] = process.argv.slice(2);
const sources = await Promise.all(
  Object.entries(parts).flatMap(([name, build]) => (requested === undefined || requested === name ? [build()] : [])),
);
if (requested === undefined) await writeLegalFiles('dist', sources.flat(), []);
