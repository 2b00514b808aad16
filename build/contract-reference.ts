// `npx tsx build/contract-reference.ts` prints the reference of the contract between the UI and the engine.
import { readdir, readFile } from 'node:fs/promises';
import { z } from 'zod';
import { renderSchemaBlock } from './json-reference.ts';
import { clusterStatus } from '../shared/cluster/status.ts';
import { clusterSummary } from '../shared/contract/clusters.ts';
import { contract } from '../shared/contract/engine-api.ts';
import { question } from '../shared/contract/hosts.ts';
import { buildProgress, bundleRequest } from '../shared/contract/bundle-builds.ts';
import { finding, plannedStep } from '../shared/contract/plans.ts';
import { fromEngine, fromRenderer } from '../shared/contract/wire.ts';
import { draft } from '../shared/spec/draft/draft.ts';
import { bundleManifest } from '../shared/model/bundle.ts';
import { hostFacts } from '../shared/model/facts.ts';
import { operationRequest } from '../shared/operations/requests.ts';
import { problem } from '../shared/problems/problem-schema.ts';
import { runEvent } from '../shared/operations/run/event-schema.ts';

/** Shapes that are long or frequent: shown once, and named elsewhere. */
const common = Object.entries<z.ZodType>({
  BundleManifest: bundleManifest,
  ClusterStatus: clusterStatus,
  ClusterSummary: clusterSummary,
  Draft: draft,
  Finding: finding,
  HostFacts: hostFacts,
  Making: buildProgress,
  OperationOrder: operationRequest,
  PackageOrder: bundleRequest,
  PlannedStep: plannedStep,
  Problem: problem,
  Question: question,
  RunEvent: runEvent,
});

function renderSchema(schema: z.ZodType): string {
  const names = z.registry<{ id: string }>();
  for (const [id, one] of common) if (one !== schema) names.add(one, { id });
  return renderSchemaBlock(schema, names);
}

function renderOrLink(schema: z.ZodType): string {
  const [id] = common.find(([, one]) => one === schema) ?? [];
  if (id !== undefined) return ` [${id}](#${id.toLowerCase()})`;
  const text = renderSchema(schema);
  const lines = text.split('\n');
  return lines.length === 3 ? ` \`${lines[1] ?? ''}\`` : `\n\n${text}`;
}

/** The comments above the calls and streams, by name. */
async function comments(): Promise<Map<string, string>> {
  const files = await readdir('shared/contract');
  const source = (await Promise.all(files.map((file) => readFile(`shared/contract/${file}`, 'utf8')))).join('\n');
  const found = [...source.matchAll(/\/\*\*((?:(?!\*\/)[^])*)\*\/\s*'([\w.]+)': (?:call|stream)\(/g)];
  const prose = (text: string) => text.replace(/\n\s*\*/g, '').replace('@throws', 'Fails with');
  return new Map(found.map(([, text = '', name = '']) => [name, prose(text).trim()]));
}

/** Every call and stream of the contract, with its request and its answer, as Markdown. */
export async function contractReference(): Promise<string> {
  const descriptions = await comments();
  const entries = Object.entries(contract).flatMap(([name, { kind, input, output }]) => [
    `### ${name}`,
    ...(descriptions.has(name) ? [descriptions.get(name)] : []),
    `Request:${renderOrLink(input)}`,
    `${kind === 'call' ? 'Answer' : 'Stream of'}:${renderOrLink(output)}`,
  ]);
  const page = [
    '# The contract between the interface and the engine',
    'A call has one answer. A stream has any number, until it ends, fails or is cancelled. Every failure is a list of [problems](#problem).\n' +
      '`?` marks a field that may be absent.',
    '## Calls and streams',
    ...entries,
    '## Messages',
    'To the engine:',
    renderSchema(fromRenderer),
    'From the engine:',
    renderSchema(fromEngine),
    '## Common shapes',
    ...common.flatMap(([id, schema]) => [`### ${id}`, renderSchema(schema)]),
  ];
  return `${page.join('\n\n')}\n`;
}

if (process.argv[1] === import.meta.filename) process.stdout.write(await contractReference());
