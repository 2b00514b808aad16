import { createHash } from 'node:crypto';
import { controlPlanePods } from '../../../shared/cluster/control-plane-versions.ts';
import { stateMarkerFiles } from '../../../shared/health/inspection.ts';
import type { Content } from '../../../shared/model/content.ts';
import { mayContainKeys } from '../../../shared/model/key-files.ts';
import { layout, stoppedManifestPath } from '../../../shared/model/layout.ts';
import { manifestPath } from '../../../shared/model/host-layout.ts';
import type { Resource } from '../../../shared/plan/resources/resource.ts';
import type { Ownership } from '../node/verbs.ts';
import type { ResourceContext } from './context.ts';

export const sha256 = (content: Buffer | string): string => `sha256:${createHash('sha256').update(content).digest('hex')}`;

/** Renders a file's content, filling in its placeholders for secrets and certificates. The result must never be shown. */
export async function render(content: Content, { resolve }: Pick<ResourceContext, 'resolve'>): Promise<Buffer> {
  if (typeof content === 'string') return Buffer.from(content, 'utf8');
  const parts = await Promise.all(content.map((part) => (typeof part === 'string' ? Promise.resolve(part) : resolve(part))));
  return Buffer.concat(parts.map((part) => (typeof part === 'string' ? Buffer.from(part, 'utf8') : part)));
}

/** Renders the content of each of a host's resources that has any. */
export async function renderAll(
  resources: readonly Resource[],
  context: Pick<ResourceContext, 'resolve'>,
): Promise<ReadonlyMap<Resource, Buffer>> {
  const files = resources.filter((resource) => 'content' in resource);
  return new Map(await Promise.all(files.map(async (file) => [file, await render(file.content, context)] as const)));
}

const ownRoots = [layout.state, layout.config, layout.run, layout.bin].map((root) => `${root}/`);

/**
 * An upgrade, a repair or an IP address change rewrites these kubeadm files. They did not exist before the deployment, so their
 * previous content is not backed up.
 */
const ownFiles: readonly string[] = [
  ...[layout.programStore, layout.kubeletFlags, layout.kubeletInstanceConfig, layout.kubeletConfig, stateMarkerFiles.repair],
  ...['etcd', ...controlPlanePods].flatMap((pod) => [manifestPath(layout, pod), stoppedManifestPath(pod)]),
];

/**
 * Decides whether a file is backed up before Barque overwrites it. `keep`: it is. `own`: it is not, because it belongs to Barque.
 * `secret`: it is not, because it may contain a private key.
 */
export const classifyOwnership = (path: string): Ownership => {
  if (ownFiles.includes(path) || ownRoots.some((root) => path.startsWith(root))) return 'own';
  return mayContainKeys(path) ? 'secret' : 'keep';
};
