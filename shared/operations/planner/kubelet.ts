import * as core from '../../plan/steps/core.ts';
import type { FileResource } from '../../plan/resources/file.ts';
import type { ReadinessProbe } from '../../plan/resources/service.ts';
import type { ClusterSpec } from '../../spec/cluster-spec.ts';
import type { Site, SiteNode } from '../../cluster/site.ts';
import { stepId } from '../../plan/step-draft.ts';
import { systemOf, systems } from '../../catalog/systems/all.ts';
import { type KubeletHost, kubeletPatch, kubeletPatchFile } from '../../templates/kubeadm.ts';
import { resolverOf } from '../../templates/resolver.ts';
import type { StepDraft } from './step.ts';
import type { HostLayout } from '../../model/host-layout.ts';

/** The kubelet's own defaults: https://kubernetes.io/docs/reference/config-api/kubelet-config.v1beta1/ */
const healthz = { address: '127.0.0.1', port: 10248 };

/**
 * Checks the kubelet's health endpoint on its own host; undefined if the site's settings disable it. Only after the node has
 * joined: before that the kubelet has no configuration and cannot start. kubectl serves as HTTP client, since every node has it.
 */
export function kubeletServing({ merge }: Pick<ClusterSpec, 'merge'>, layout: HostLayout): ReadinessProbe | undefined {
  const { healthzPort, healthzBindAddress } = merge.kubeadm.kubelet;
  const port = typeof healthzPort === 'number' ? healthzPort : healthz.port;
  if (port === 0) return undefined;
  const bound = typeof healthzBindAddress === 'string' ? healthzBindAddress : healthz.address;
  const address = bound === '0.0.0.0' ? healthz.address : bound;
  return {
    argv: [
      layout.kubectl,
      ...['--request-timeout=5s', '--token=none', '--server', `http://${address}:${port}`],
      ...['get', '--raw', '/healthz'],
    ],
    restart: true,
    timeoutSeconds: 60,
  };
}

export function kubeletHost(node: SiteNode): KubeletHost {
  const { cgroupDriver } = systems[systemOf(node.facts)] ?? {};
  return { resolvConf: resolverOf(node).path, ...(cgroupDriver && { cgroupDriver }) };
}

/** What a node's kubelet has of its own: the patch of its configuration, and nameservers for pods where the host has none. */
export function kubeletFiles(spec: ClusterSpec, node: SiteNode): FileResource[] {
  const { path, own } = resolverOf(node);
  return [
    { kind: 'file', path: kubeletPatchFile, mode: 0o644, content: kubeletPatch(spec, node, kubeletHost(node)) },
    ...(own === undefined ? [] : [{ kind: 'file', path, mode: 0o644, content: own } as const]),
  ];
}

/**
 * After init and the joins: the kubelet of every node runs and answers. It is a separate step, because those steps cannot be
 * undone.
 */
export const kubelets = ({ spec, nodes, first }: Site): StepDraft[] =>
  nodes.map((node) => {
    const serves = kubeletServing(spec, node.layout);
    return {
      phase: node.master ? 'control-plane' : 'workers',
      kind: core.kubelet,
      node,
      needs: [stepId(node === first ? core.init : core.join, node)],
      resources: [
        // kubeadm started it, with settings that kubeadm chose
        { kind: 'service', unit: node.layout.kubeletUnit, started: true, watch: [], ...(serves && { serves }) },
      ],
    };
  });
