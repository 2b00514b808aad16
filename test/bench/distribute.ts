import { createHash, randomBytes } from 'node:crypto';
import { mkdir, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { dump } from 'js-yaml';
import { allTraits, down, inLab, labSpec, type LabNode, onNode, secretsFile, shapeOperator, up } from '../lab/lab.ts';
import { files } from '../lab/settings.ts';
import type { Stage } from '../lab/scenarios/stage.ts';
import { median, row, seconds, table } from './figures.ts';

/** Sizes in bytes and numbers of files, similar to a bundle with 400 MB: many small files and a few large ones. */
const blobSizes: readonly (readonly [size: number, count: number])[] = [
  [2_000, 30],
  [5_000_000, 8],
  [20_000_000, 6],
  [60_000_000, 4],
];
export const slowLink = { rate: '200mbit' };

/**
 * Compares the time for distributing 400 MB with scp. Goals: eight nodes behind a 200 Mbit/s link take at most 1.3 times as
 * long as a single copy; a single node on a fast link reaches at least 0.9 of scp's rate.
 */
export const distribute =
  (times: number) =>
  async (stage: Stage): Promise<void> => {
    const { lab, signal, step, say } = stage;
    const nodes = await step('eight nodes', () => up(lab, { masters: 3, workers: 5, without: allTraits, signal }));
    const inputs = await prepareInputs(stage, nodes);
    try {
      // alternately, so that other load on the machine affects both
      const compare = async (where: string, contenders: readonly (readonly [string, () => Promise<number>])[]) => {
        const rows = contenders.map(([what]) => ({ what: `${where}: ${what}`, took: new Array<number>() }));
        for (let time = 1; time <= times; time++)
          for (const [i, [what, work]] of contenders.entries()) {
            await clearNodes(stage, nodes);
            const took = await step(`${where}: ${what}, run ${time}`, work);
            say(`        ${seconds(took)}, ${(inputs.bytes / took / 1e6).toFixed(0)} MB/s`);
            rows[i]?.took.push(took);
          }
        return rows;
      };
      const [first] = nodes;
      if (!first) throw new Error('a lab without nodes');
      const copy = () => sendByScp(stage, first, inputs);
      const fast = await compare('not shaped', [
        ['one node, scp', copy],
        ['one node, barque', () => sendByBarque(stage, inputs, 'direct')],
      ]);
      await shapeOperator(lab, slowLink);
      const slow = await compare('200 Mbit/s', [
        ['one node, scp', copy],
        ['eight nodes, barque', () => sendByBarque(stage, inputs, 'chain')],
      ]);
      printReport(stage, inputs.bytes, [...fast, ...slow]);
      const [scpSeconds = NaN, barqueSeconds = NaN] = fast.map(({ took }) => median(took));
      const [singleCopySeconds = NaN, chainSeconds = NaN] = slow.map(({ took }) => median(took));
      const [rate, ratio] = [scpSeconds / barqueSeconds, chainSeconds / singleCopySeconds];
      await stage.check(`rate to one node: ${rate.toFixed(2)} of scp's (goal: 0.90 or more)`, () => expectGoal(rate >= 0.9));
      await stage.check(`eight nodes: ${ratio.toFixed(2)} times one copy (goal: 1.30 or less)`, () => expectGoal(ratio <= 1.3));
    } finally {
      await down(lab);
    }
  };

const expectGoal = (met: boolean): Promise<void> => (met ? Promise.resolve() : Promise.reject(new Error('the goal is not met')));

function printReport(stage: Stage, bytes: number, rows: readonly { what: string; took: readonly number[] }[]): void {
  const times = rows[0]?.took.map((_, i) => `run ${i + 1}`) ?? [];
  const lines = rows.map(({ what, took }) =>
    row(what, ...took.map(seconds), seconds(median(took)), `${(bytes / median(took) / 1e6).toFixed(0)} MB/s`),
  );
  stage.say(`\n${(bytes / 1e6).toFixed(0)} MB\n${table([row('', ...times, 'median', ''), ...lines])}`);
}

/** The files on the operator's machine that a distribution needs. */
export interface DistributionInputs {
  readonly spec: string;
  readonly secrets: string;
  /** A directory with files that are named after their digests. */
  readonly blobs: string;
  readonly bytes: number;
}

export async function prepareInputs({ lab, directory }: Stage, nodes: readonly LabNode[]): Promise<DistributionInputs> {
  const home = await directory();
  const [spec, blobs] = [join(home, 'cluster.yaml'), join(home, 'blobs')];
  await writeFile(spec, dump(labSpec(nodes, { as: 'root' })));
  await mkdir(blobs);
  let bytes = 0;
  for (const [size, count] of blobSizes)
    for (let i = 0; i < count; i++) {
      const content = randomBytes(size);
      await writeFile(join(blobs, createHash('sha256').update(content).digest('hex')), content);
      bytes += size;
    }
  return { spec, blobs, bytes, secrets: await secretsFile(lab) };
}

/** Removes everything of earlier runs from the nodes, and flushes their disks. */
export async function clearNodes({ lab }: Stage, nodes: readonly LabNode[]): Promise<void> {
  await Promise.all(nodes.map(({ name }) => onNode(lab, name, 'rm -rf /var/lib/barque /var/tmp/copy')));
  await onNode(lab, nodes[0]?.name ?? '', 'sync');
}

export async function sendByScp({ lab, signal }: Stage, node: LabNode, { blobs }: DistributionInputs): Promise<number> {
  const from = performance.now();
  const hostKeyArgs = [
    '-o',
    `UserKnownHostsFile=${files.knownHosts(lab)}`,
    '-o',
    'StrictHostKeyChecking=yes',
    '-o',
    'LogLevel=ERROR',
  ];
  await inLab(
    lab,
    ['scp', '-q', '-r', '-i', files.key(lab), ...hostKeyArgs, `${blobs}/`, `root@${node.addresses[0] ?? ''}:/var/tmp/copy`],
    {
      signal,
    },
  );
  return (performance.now() - from) / 1000;
}

/** Sends all files with Barque's own code: directly to the first node, or to all of them through a chain. In seconds. */
export async function sendByBarque(
  { lab, signal }: Stage,
  inputs: DistributionInputs,
  mode: 'chain' | 'direct',
): Promise<number> {
  const script = join(import.meta.dirname, 'distribute-once.ts');
  const argv = [
    process.execPath,
    '--import',
    'tsx',
    script,
    mode,
    inputs.spec,
    inputs.secrets,
    inputs.blobs,
    files.knownHosts(lab),
  ];
  return Number(await inLab(lab, argv, { signal }));
}
