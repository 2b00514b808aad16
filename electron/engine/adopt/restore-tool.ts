import { randomUUID } from 'node:crypto';
import { z } from 'zod';
import type { EtcdMember } from '../../../shared/adopt/layout.ts';
import type { ObservedHost } from '../../../shared/adopt/observed.ts';
import { ctr } from '../../../shared/model/host-layout.ts';
import { digest as imageId } from '../../../shared/model/scalars.ts';
import { tryParseJson } from '../../../shared/model/text/json.ts';
import type { Node } from '../node/node.ts';
import { run } from '../node/verbs.ts';
import { commandFailed } from './host-commands.ts';
import { problem, ProblemError } from '../../../shared/problems/problem.ts';

export type MemberHost = ObservedHost & { readonly etcd: EtcdMember };
/** A program that restores snapshots, and the reference of the image that has it. */
export interface Tool {
  readonly name: 'etcdutl' | 'etcdctl';
  readonly image: string;
}

/** A program of the member's own etcd: on the host, or in a container of its image that has `directory` mounted. */
export function toolCommand(
  { etcd: { runsAs, unit }, layout, runtime }: MemberHost,
  { name: tool, image }: Tool,
  args: readonly string[],
  directory?: string,
): string[] {
  const variable = 'ETCDCTL_API=3';
  if ('executable' in runsAs) return ['env', variable, layout[tool], ...args];
  if (unit || runtime.name === 'docker') {
    const mount = directory === undefined ? [] : [`--volume=${directory}:${directory}`];
    const options = [
      '--rm',
      '--network=none',
      '--security-opt=label=disable',
      `--env=${variable}`,
      ...mount,
      `--entrypoint=${tool}`,
    ];
    return ['docker', 'run', ...options, '--', image, ...args];
  }
  const mount = directory === undefined ? [] : ['--mount', `type=bind,src=${directory},dst=${directory},options=rbind:rw`];
  // ctr does not add the default registry
  const reference = /^(sha256:|[^/]*[.:][^/]*\/)/.test(image) ? image : `docker.io/${image}`;
  return ctr(layout, 'run', '--rm', '--env', variable, ...mount, reference, `barque-${randomUUID()}`, tool, ...args);
}

const imageStatus = z.object({ status: z.object({ id: imageId }) });

/** The ID of a member's image. The kubelet's image service may store it under another name than the manifest's. */
async function resolveImage(node: Node, { etcd: { runsAs, unit }, runtime }: MemberHost, signal: AbortSignal): Promise<string> {
  if (!('image' in runsAs)) return '';
  if (unit || runtime.imageService === '') return runsAs.image;
  const query = ['crictl', `--image-endpoint=${runtime.imageService}`, 'inspecti', '--output=json', runsAs.image];
  const [{ output }] = await node.request([run(30, query)], signal);
  return imageStatus.safeParse(tryParseJson(output)).data?.status.id ?? runsAs.image;
}

/** etcdutl restores since etcd 3.5, and etcdctl until 3.5. Only later patch releases can bump the revision. */
export async function findTool(node: Node, host: MemberHost, signal: AbortSignal): Promise<{ tool: Tool; canBump: boolean }> {
  const image = await resolveImage(node, host, signal);
  let errors = '';
  for (const name of ['etcdutl', 'etcdctl'] as const) {
    const tool = { name, image };
    const [help] = await node.request([run(120, toolCommand(host, tool, ['snapshot', 'restore', '--help']))], signal);
    const text = help.output + help.errors;
    if (text.includes('--initial-cluster-token')) return { tool, canBump: text.includes('--bump-revision') };
    errors += help.errors;
  }
  throw commandFailed(node, 'etcdutl snapshot restore --help', 1, errors);
}

/** @throws {ProblemError} `adopt.cannot-restore` for members that Barque cannot restore any snapshot on */
export function refuseUnrestorable(members: readonly MemberHost[]): void {
  const refuse = (found: string, expected: string) => new ProblemError(problem('adopt.cannot-restore', { found, expected }));
  if (members.some(({ etcd }) => etcd.flags.get('wal-dir'))) throw refuse('etcd --wal-dir', 'etcd --data-dir');
  if (members.some(({ etcd, runtime }) => !etcd.unit && runtime.name === 'crio')) throw refuse('CRI-O', 'containerd, Docker');
}
