import assert from 'node:assert/strict';
import { earlyPing } from '../../../../shared/templates/kube-proxy-patch.ts';
import { down, onNode } from '../../lab.ts';
import { deploy, type DeployOptions } from '../deploy.ts';
import { changesBetween, type Footprint } from '../footprint.ts';
import { type Kubectl, kubectlOutside } from '../kubectl.ts';
import type { Cluster } from '../verify-cluster.ts';
import type { Stage } from '../stage.ts';
import { layout } from '../../../../shared/model/layout.ts';

/** Commands whose output must be the same on an upgraded node and a new one. */
const compared = {
  manifests: 'cat /etc/kubernetes/manifests/kube-*.yaml 2>/dev/null || :',
  etcd: "cat /etc/kubernetes/manifests/etcd.yaml /etc/etcd/*.env 2>/dev/null | grep -vi 'initial.cluster' || :",
  kubelet: 'cat /var/lib/kubelet/config.yaml /var/lib/kubelet/instance-config.yaml',
  // kubeadm's order differs by version
  flags: `tr ' "' '\\n' </var/lib/kubelet/kubeadm-flags.env`,
  units: 'cat /etc/systemd/system/kubelet.service /etc/systemd/system/kubelet.service.d/* /etc/barque/containerd.toml',
  images: `${layout.bin}/ctr -a ${layout.containerdSocket} -n k8s.io images ls | grep '^[^ ]*/[^ @]* .*pinned=pinned' | cut -d' ' -f1 | grep -v /pause:`,
  programs: 'sha256sum /opt/barque/bin/* /opt/cni/bin/*',
};

/** @param onFailure gives the text for a command that fails; without it the failure is thrown */
export async function readConfiguration(
  { lab }: Stage,
  { nodes }: Cluster,
  kubectl: Kubectl,
  onFailure?: (error: unknown) => string,
): Promise<Map<string, Footprint>> {
  const lines = (text: string): string[] => text.trim().split('\n');
  const readNode = async (name: string): Promise<[string, Footprint]> => [
    name,
    new Map(
      await Promise.all(
        Object.entries(compared).map(
          async ([part, command]) => [part, lines(await onNode(lab, name, command).catch(onFailure))] as const,
        ),
      ),
    ),
  ];
  const templates = await kubectl([
    'get',
    'daemonsets',
    '-n',
    'kube-system',
    '-o',
    'jsonpath={range .items[*]}{.spec.template.spec}{"\\n"}{end}',
  ]);
  // an upgrade changes only its image
  const dns = await kubectl(['get', 'deployment/coredns', '-n', 'kube-system', '-o', 'jsonpath={..image}']);
  // before Kubernetes 1.37, only an upgrade gives kube-proxy its early ping
  return new Map([
    ...(await Promise.all(nodes.map(({ name }) => readNode(name)))),
    ['cluster', new Map([['pods', [...lines(templates.replace(`${JSON.stringify(earlyPing)},`, '')), dns]]])],
  ]);
}

/** Replaces the lab with a new cluster of the same version, and compares the two. */
export async function checkEqualsNewCluster(stage: Stage, cluster: Cluster, options: DeployOptions): Promise<void> {
  const read = async (one: Cluster) => readConfiguration(stage, one, await kubectlOutside(stage, one.operator, one.version));
  const upgradedConfig = await read(cluster);
  await down(stage.lab);
  const newConfig = await read(await deploy(stage, { ...options, version: cluster.version }));
  await stage.check('the upgraded cluster equals a new one', () => {
    assert.deepEqual(changesBetween(newConfig, upgradedConfig), []);
    return Promise.resolve();
  });
}
