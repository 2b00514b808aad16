// The cluster's registry is named after the endpoint, and images keep that name when the endpoint moves. Only the nodes' own
// mirror files remember the former names.
import type { Site, SiteNode } from '../../cluster/site.ts';
import { resolveRegistry, resolveRuntime } from '../../components/chosen.ts';
import { layout } from '../../model/layout.ts';
import type { Resource } from '../../plan/resources/resource.ts';
import { componentContext } from './component-context.ts';

/** Lists the registries that a node has mirrors for; undefined unless the masters run a registry. */
export const mirroredQuery = ({ registry }: Site['spec']): string[] | undefined =>
  registry && resolveRegistry(registry).tls ? ['ls', `${layout.registryHosts}/${registry.kind}`] : undefined;

export const parseMirrored = (output: string): string[] => output.split('\n').filter((name) => /^\w[\w.:-]*$/.test(name));

/** Whether a registry's name has the port of the cluster's own. */
export const hasPortOf = (mirror: { readonly name: string }, name: string): boolean =>
  name.endsWith(mirror.name.replace(/^.*:/, ':'));

/** A node's mirror files for the former names among these registries. */
export function formerMirrorFiles(site: Site, node: SiteNode, mirrored: readonly string[]): Resource[] {
  const context = { ...componentContext(site), bundle: { ...site.bundle, parts: [] } };
  const mirror = resolveRegistry(site.spec.registry).mirror?.(context, node);
  const { servers } = resolveRuntime(site.spec.runtime);
  return mirrored.flatMap((name) =>
    mirror && name !== mirror.name && hasPortOf(mirror, name) ? servers(context, { ...mirror, name }) : [],
  );
}
