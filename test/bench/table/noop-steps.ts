// Measures sixty no-op steps on each of four nodes.
import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { z } from 'zod';
import { inLab, type LabNode, labSpecYaml, onNode, secretsFile, sshArgv } from '../../lab/lab.ts';
import type { Stage } from '../../lab/scenarios/stage.ts';
import { files } from '../../lab/settings.ts';
import { batchFiles, directory, services, sysctlKeys } from '../batch.ts';
import { onNewNodes, type Part, quickRuns, repeatRuns, measureSeconds } from './part.ts';

/** Runs observe-batch.ts on new nodes. Returns the seconds of its runs. */
const measureEngine = (stage: Stage): Promise<number[]> =>
  onNewNodes(stage, 1, async (nodes) => {
    const { lab, signal } = stage;
    const spec = join(await stage.directory(), 'cluster.yaml');
    await writeFile(spec, labSpecYaml(nodes, { as: 'root' }));
    const args = [spec, files.knownHosts(lab), await secretsFile(lab), String(quickRuns)];
    const output = await inLab(
      lab,
      [process.execPath, '--import', 'tsx', join(import.meta.dirname, '../observe-batch.ts'), ...args],
      {
        signal,
      },
    );
    return z.array(z.number().transform((ms) => ms / 1000)).parse(JSON.parse(output));
  });

/** Does the work on four nodes that have the files of the sixty steps. */
const withFiles = <T>(stage: Stage, work: (nodes: readonly LabNode[]) => Promise<T>): Promise<T> =>
  onNewNodes(stage, 1, async (nodes) => {
    const input = [`mkdir -p ${directory}`, ...batchFiles.map(({ path, content }) => `printf %s '${content}' >${path}`)].join(
      '\n',
    );
    await Promise.all(nodes.map(({ name }) => onNode(stage.lab, name, 'sh -e', { input })));
    return await work(nodes);
  });

/** Sixty commands, one after the other, over one open connection to each node. */
async function measureSshCommands({ lab, signal, ...stage }: Stage, nodes: readonly LabNode[]): Promise<number[]> {
  const commands = [
    `test -d ${directory}`,
    ...batchFiles.map(({ path }) => `sha256sum ${path}`),
    ...sysctlKeys.map((key) => `sysctl -n ${key}`),
    ...services.map((unit) => `systemctl is-active ${unit}`),
  ];
  const multiplexArgs = [
    '-n',
    '-o',
    'ControlMaster=auto',
    '-o',
    'ControlPersist=10',
    '-o',
    `ControlPath=${await stage.directory()}/%h`,
  ];
  const each = ['sh', '-ec', 'while read -r command; do "$@" "$command" >/dev/null 2>&1; done', 'each'];
  const onAll = (lines: readonly string[]) =>
    Promise.all(
      nodes.map((node) =>
        inLab(lab, [...each, 'ssh', ...multiplexArgs, ...sshArgv(lab, node).slice(1)], {
          input: `${lines.join('\n')}\n`,
          signal,
        }),
      ),
    );
  await onAll(['true']);
  return await repeatRuns(quickRuns, () => measureSeconds(() => onAll(commands)));
}

const steps = { topic: 'steps', needsLab: true };

export const noopSteps: readonly Part[] = [
  { ...steps, tool: 'barque', measure: async (stage) => ({ steps: await measureEngine(stage) }) },
  {
    ...steps,
    tool: 'script',
    measure: async (stage) => ({ steps: await withFiles(stage, (nodes) => measureSshCommands(stage, nodes)) }),
  },
];
