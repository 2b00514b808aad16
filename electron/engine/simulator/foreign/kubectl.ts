import { randomUUID } from 'node:crypto';
import { z } from 'zod';
import type { Machine } from '../machine/machine.ts';
import type { Call } from '../program/program.ts';
import { clusterInfo, etcdDatabase, isForeign } from './install.ts';

// kubectl on a foreign cluster, which has no workloads. A Node's state is kept in files of its machine.

/** Exists while the Node is cordoned, and holds the label that was set with the cordon. */
const cordonFile = '/var/lib/kubelet/cordon';
const bootIdFile = '/run/boot-id';
const clusterInfoPatch = z.object({ data: z.object({ kubeconfig: z.string() }) });

function bootIdOf({ files }: Machine): string {
  if (files.at(bootIdFile) === undefined) files.write(bootIdFile, 0o444, randomUUID());
  return files.text(bootIdFile) ?? '';
}

/** Answers `get node NAME -o jsonpath=…`. */
function describeNode(machine: Machine, jsonPath: string): string {
  const label = machine.files.text(cordonFile);
  const flag = (isSet: boolean) => (isSet ? 'true' : '');
  if (jsonPath.includes('bootID')) return machine.isPoweredOn ? `${bootIdOf(machine)} True` : ' Unknown';
  if (jsonPath.includes('.labels.')) return `value=${flag(label !== undefined && jsonPath.includes(`.labels.${label}}`))}`;
  return `${jsonPath.includes('.kind') ? 'Node ' : 'value='}${flag(label !== undefined)}`;
}

/** Returns the command's output. */
export function runKubectl({ argv, cluster, machine }: Call): string {
  const machines = [...cluster.machines.values()].filter(isForeign);
  const [output = '', patch] = [argv.at(-1), argv.find((word) => word.startsWith('--patch='))?.slice('--patch='.length)];
  const node = argv.includes('node') ? machines.find(({ hostname }) => argv.includes(hostname)) : undefined;
  if (argv.includes('cluster-info')) {
    if (patch !== undefined)
      machines[0]?.files.write(clusterInfo, 0o600, clusterInfoPatch.parse(JSON.parse(patch)).data.kubeconfig);
    return machines[0]?.files.text(clusterInfo) ?? '';
  }
  if (node && patch !== undefined) {
    if (patch.includes('"remove"')) node.files.removeTree(cordonFile);
    else node.files.write(cordonFile, 0o600, /labels\/([\w-]+)/.exec(patch)?.[1] ?? '');
    return '';
  }
  if (node && argv.includes('get')) return describeNode(node, output);
  if (output.includes('.metadata.uid') && argv.includes('namespace')) return machine.files.text(etcdDatabase) ?? '';
  if (output === 'json') return '{"items":[]}';
  if (output.includes('.spec.unschedulable'))
    return machines
      .map((one) => `${one.hostname} ${describeNode(one, '')}/${describeNode(one, output)}\n`.replaceAll('value=', ''))
      .join('');
  return output.startsWith('jsonpath=value=') ? 'value=' : '';
}
