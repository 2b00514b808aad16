import * as core from '../../plan/steps/core.ts';
import type { FileResource } from '../../plan/resources/file.ts';
import type { ReadinessProbe } from '../../plan/resources/service.ts';
import type { ClusterSpec } from '../../spec/cluster-spec.ts';
import type { Site, SiteNode } from '../../cluster/site.ts';
import { stepId } from '../../plan/step-draft.ts';
import { systemId, systems } from '../../catalog/systems/all.ts';
import { type KubeletHost, kubeletPatch, kubeletPatchFile } from '../../templates/kubeadm.ts';
import { podResolvConf } from '../../templates/resolver.ts';
import type { StepDraft } from './step.ts';
import type { HostLayout } from '../../model/host-layout.ts';

/** The kubelet's own defaults: https://kubernetes.io/docs/reference/config-api/kubelet-config.v1beta1/ */
const healthz = { address: '127.0.0.1', port: 10248 };

/**
 * Probes the kubelet's healthz endpoint on its own host; undefined if the spec disables it. Use it only after the node has
 * joined: before that the kubelet has no configuration and cannot start. kubectl is the HTTP client, since every node has it.
 */
export function kubeletHealthProbe({ merge }: Pick<ClusterSpec, 'merge'>, layout: HostLayout): ReadinessProbe | undefined {
  const { healthzPort, healthzBindAddress } = merge.kubeadm.kubelet;
  const port = typeof healthzPort === 'number' ? healthzPort : healthz.port;
  if (port === 0) return undefined;
  const bindAddress = typeof healthzBindAddress === 'string' ? healthzBindAddress : healthz.address;
  const address = bindAddress === '0.0.0.0' ? healthz.address : bindAddress;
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

/** The kubelet settings that depend on the host: `resolvConf` and the cgroup driver. */
export function kubeletHost(node: SiteNode): KubeletHost {
  const { cgroupDriver } = systems[systemId(node.facts)] ?? {};
  return { resolvConf: podResolvConf(node).path, ...(cgroupDriver && { cgroupDriver }) };
}

/** The node-specific kubelet files: its configuration patch, and a resolv.conf for pods if the host has no usable one. */
export function kubeletFiles(spec: ClusterSpec, node: SiteNode): FileResource[] {
  const { path, content } = podResolvConf(node);
  return [
    { kind: 'file', path: kubeletPatchFile, mode: 0o644, content: kubeletPatch(spec, node, kubeletHost(node)) },
    ...(content === undefined ? [] : [{ kind: 'file', path, mode: 0o644, content } as const]),
  ];
}

/**
 * Plans one step per node that checks that its kubelet is running and healthy. The check is not part of the `kubeadm init` or
 * `kubeadm join` step, because those steps are irreversible.
 */
export const kubeletCheckSteps = ({ spec, nodes, first: firstMaster }: Site): StepDraft[] =>
  nodes.map((node) => {
    const probe = kubeletHealthProbe(spec, node.layout);
    return {
      phase: node.master ? 'control-plane' : 'workers',
      kind: core.kubelet,
      node,
      needs: node === firstMaster ? [stepId(core.init, node), stepId(core.images, node)] : [stepId(core.join, node)],
      resources: [
        // kubeadm configured and started the kubelet, so no files are watched
        { kind: 'service', unit: node.layout.kubeletUnit, started: true, watch: [], ...(probe && { readinessProbe: probe }) },
      ],
    };
  });
