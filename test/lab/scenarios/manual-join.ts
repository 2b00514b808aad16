import assert from 'node:assert/strict';
import { inLab, labSpec, off, on, onNode, sshArgv, type LabNode } from '../lab.ts';
import { packOfflineFiles } from '../offline-files.ts';
import type { Kubectl } from './kubectl.ts';
import type { Cluster } from './verify-cluster.ts';
import { copyDirectoryToNode } from './copy-to-node.ts';
import type { Stage } from './stage.ts';
import { until } from './until.ts';

/** Installs containerd and the kubelet at their standard paths from the files in the working directory, without Barque. */
export const installScript = `set -e
mkdir -p /opt/cni/bin /etc/containerd
install -m 755 containerd containerd-shim-runc-v2 ctr runc /usr/local/bin/
install -m 755 kubeadm kubelet kubectl /usr/bin/
for plugin in cni-*; do install -m 755 "$plugin" "/opt/cni/bin/\${plugin#cni-}"; done
cat > /etc/containerd/config.toml <<'X'
version = 3
[plugins.'io.containerd.cri.v1.images'.pinned_images]
sandbox = "PAUSE"
[plugins.'io.containerd.cri.v1.runtime']
restrict_oom_score_adj = true
[plugins.'io.containerd.cri.v1.runtime'.containerd.runtimes.runc]
runtime_type = "io.containerd.runc.v2"
[plugins.'io.containerd.cri.v1.runtime'.containerd.runtimes.runc.options]
SystemdCgroup = true
X
sed -i "s|PAUSE|$(cat pause-image)|" /etc/containerd/config.toml
cat > /etc/systemd/system/containerd.service <<'X'
[Service]
Type=notify
ExecStart=/usr/local/bin/containerd
Delegate=yes
KillMode=process
[Install]
WantedBy=multi-user.target
X
cat > /etc/systemd/system/kubelet.service <<'X'
[Unit]
After=containerd.service
[Service]
EnvironmentFile=-/var/lib/kubelet/kubeadm-flags.env
ExecStart=/usr/bin/kubelet --bootstrap-kubeconfig=/etc/kubernetes/bootstrap-kubelet.conf --kubeconfig=/etc/kubernetes/kubelet.conf \\
  --config=/var/lib/kubelet/config.yaml $KUBELET_KUBEADM_ARGS
Restart=always
RestartSec=2
[Install]
WantedBy=multi-user.target
X
sysctl -qw net.ipv4.ip_forward=1
systemctl daemon-reload
systemctl enable -q --now containerd
systemctl enable -q kubelet
ctr -n k8s.io images import images.tar >/dev/null`;

const podsOn = ({ name }: LabNode): string[] => ['get', 'pods', '-A', '--field-selector', `spec.nodeName=${name}`];

/** Joins a machine with the command from `barque join-command`. It is prepared by hand and has its own containerd. */
export async function joinByHand(
  stage: Stage,
  cluster: Cluster,
  node: LabNode,
  joinCommand: string,
  kubectl: Kubectl,
): Promise<void> {
  const { lab, signal } = stage;
  const offlineFiles = await packOfflineFiles(stage, cluster.version, cluster.operator.bundle, labSpec(cluster.nodes));
  const shell = (script: string) => inLab(lab, [...sshArgv(lab, node), script], { signal });
  await copyDirectoryToNode(stage, offlineFiles, node, '/root/in');
  await shell(`cd /root/in && ${installScript}`);
  // the lab uses cgroups v1 (see the lab's README)
  const output = await shell(`${joinCommand} --ignore-preflight-errors=SystemVerification 2>&1`);
  assert.match(output, /This node has joined the cluster/);
  const ready = async () =>
    (await kubectl(['wait', 'node', node.name, '--for', 'condition=Ready', '--timeout', '5s'])) || undefined;
  await until(`${node.name} is Ready`, 120, ready, signal);
  const running = async () => /kube-flannel.*Running/.test(await kubectl(podsOn(node))) || undefined;
  await until(`${node.name} runs its Flannel pod`, 120, running, signal);
}

export async function removeByHand({ lab, signal }: Stage, node: LabNode, kubectl: Kubectl): Promise<void> {
  await kubectl(['delete', 'node', node.name, '--ignore-not-found']);
  await onNode(lab, node.name, 'systemctl disable -q --now kubelet');
  const gone = async () => (await kubectl([...podsOn(node), '-o', 'name'])) === '' || undefined;
  await until(`the pods of ${node.name} are gone`, 180, gone, signal);
}

/** Lets a removed machine join again, with the programs of any version. The reboot removes its pods' mounts and its pod network. */
export async function resetByHand({ lab, signal }: Stage, node: string): Promise<void> {
  await onNode(lab, node, 'systemctl disable -q kubelet containerd');
  await off(lab, node);
  await on(lab, node, { signal });
  await onNode(lab, node, 'rm -rf /etc/kubernetes /var/lib/kubelet /root/in');
}
