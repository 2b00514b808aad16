import { join } from 'node:path';
import { z } from 'zod';
import { defaultVersion } from '../../shared/catalog/releases.ts';
import { inLab, labSpec, onNode, up } from '../lab/lab.ts';
import { succeeded } from '../lab/scenarios/deploy.ts';
import { newOperator } from '../lab/scenarios/operator.ts';
import type { Stage } from '../lab/scenarios/stage.ts';
import { row, table } from './figures.ts';

/** What strict hardening costs: two clusters of one node run side by side, and get the same requests in turns. */
export async function strict(stage: Stage): Promise<void> {
  const { lab, signal, step, say } = stage;
  const nodes = await step('lab up', () => up(lab, { masters: 2, workers: 0, signal }));
  const deployments = nodes.map(async (node, i) => {
    const hardening = i === 0 ? 'standard' : 'strict';
    const endpoint = { kind: 'keepalived', address: `10.77.0.${5 + i}`, virtualRouterId: 51 + i } as const;
    const spec = labSpec([node]);
    const rows = spec.nodes.map((one) => ({ ...one, roles: [...one.roles, 'worker' as const] }));
    const operator = await newOperator(stage, defaultVersion, { ...spec, nodes: rows, endpoint, hardening });
    return { operator, ...(await step(`apply: ${hardening}`, () => succeeded(operator.run('apply')))) };
  });
  const clusters = await Promise.all(deployments);
  const ofApiServers = (program: string, file: string) =>
    Promise.all(
      nodes.map(async ({ name }) => Number(await onNode(lab, name, `awk '${program}' /proc/$(pgrep -x kube-apiserver)/${file}`))),
    );
  const processorSeconds = () => ofApiServers('{ print ($14 + $15) / 100 }', 'stat');

  const before = await processorSeconds();
  const client = [process.execPath, '--import', 'tsx', join(import.meta.dirname, 'timed-requests.ts')];
  const printed = await inLab(lab, [...client, ...clusters.map(({ operator }) => operator.adminConf)], { signal });
  const requests = Object.entries(z.record(z.string(), z.array(z.number())).parse(JSON.parse(printed)));
  const compared = (what: string, [standard = NaN, own = NaN]: readonly number[]) =>
    row(what, ...[standard, own, own / standard].map((figure) => figure.toFixed(2)));
  const rows = [
    row('', 'standard', 'strict', 'ratio'),
    compared(
      'deployment, s',
      clusters.map(({ seconds }) => seconds),
    ),
    ...requests.map(([what, times]) => compared(`${what}, ms`, times)),
    compared(
      "the API server's processor time, s",
      (await processorSeconds()).map((all, i) => all - (before[i] ?? 0)),
    ),
    compared('its memory, MB', await ofApiServers('/RssAnon/ { print $2 / 1024 }', 'status')),
  ];
  say(`\n${table(rows)}`);
}
