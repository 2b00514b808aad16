// The kubelet stops a static pod when its manifest leaves the directory, and a reboot does not start it again.
import type { SiteNode } from '../../cluster/site.ts';
import { manifestPath } from '../../model/host-layout.ts';
import { stoppedManifestPath } from '../../model/layout.ts';
import type { Resource } from '../../plan/resources/resource.ts';
import { staticPods } from './restart.ts';

// Both files exist if a repair has taken a stopped pod's manifest for lost, and has written it again.
const moveOver = (from: string, to: string): Resource => ({ kind: 'moved-path', from, to, replaces: true });

export const disablePods = ({ layout }: SiteNode, pods: readonly string[]): Resource[] =>
  pods.map((pod) => moveOver(manifestPath(layout, pod), stoppedManifestPath(pod)));

export const enablePods = ({ layout }: SiteNode, pods: readonly string[]): Resource[] =>
  pods.map((pod) => moveOver(stoppedManifestPath(pod), manifestPath(layout, pod)));

export const awaitPods = (node: SiteNode, pods: readonly string[]): Resource =>
  staticPods(
    node,
    pods.map((component) => ({ component, watch: [manifestPath(node.layout, component)] })),
  );

export const startPods = (node: SiteNode, pods: readonly string[]): Resource[] => [
  ...enablePods(node, pods),
  awaitPods(node, pods),
];
