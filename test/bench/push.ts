import { join } from 'node:path';
import { z } from 'zod';
import { inLab } from '../lab/lab.ts';
import { installPackages } from '../lab/needs.ts';
import { makeNetwork, shapePorts } from '../lab/network.ts';
import { customersRegistry } from '../lab/scenarios/customers-registry.ts';
import type { Stage } from '../lab/scenarios/stage.ts';
import { seconds } from './figures.ts';

const line = { rate: '400mbit' };
/** What push-once.ts has measured, in bytes, bytes a second and seconds. */
const measured = z.object({ bytes: z.number(), lineRate: z.number(), took: z.number(), cut: z.number(), again: z.number() });

/** Pushes 5 GB of images into a real registry, over a line that is cut. Goal: 0.9 of the line's speed while there is a line. */
export async function push({ lab, signal, step, check, say, directory }: Stage): Promise<void> {
  await installPackages(['docker-registry', 'iptables'], signal);
  await makeNetwork(lab);
  const home = await directory();
  const registry = await step('a registry, over TLS, with a login', () => customersRegistry(lab, home, undefined, signal));
  try {
    await shapePorts(lab, ['lo'], line);
    const argv = [process.execPath, '--import', 'tsx', join(import.meta.dirname, 'push-once.ts')];
    const { bytes, lineRate, took, cut, again } = await step(`5 GB over ${line.rate}, cut twice`, async () =>
      measured.parse(JSON.parse(await inLab(lab, argv, { signal, input: JSON.stringify(registry) }))),
    );
    const ratio = bytes / (took - cut) / lineRate;
    say(`        ${(bytes / 1e9).toFixed(1)} GB in ${seconds(took)}, ${seconds(cut)} of them without a line`);
    say(`        the line carries ${(lineRate / 1e6).toFixed(1)} MB/s; pushed again in ${seconds(again)}, with nothing sent`);
    await check(`${ratio.toFixed(2)} of the line's speed (goal: 0.90 or more)`, () =>
      ratio >= 0.9 ? Promise.resolve() : Promise.reject(new Error('the goal is not met')),
    );
  } finally {
    await registry.stop();
  }
}
