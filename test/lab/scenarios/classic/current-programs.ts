import { copyFile, mkdir, readFile, symlink, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { load } from 'js-yaml';
import { z } from 'zod';
import { kubeadmFile } from '../../../../shared/reports/classic/host-files.ts';
import { versions } from '../../../../shared/reports/classic/site.ts';
import { yaml } from '../../../../shared/model/text/yaml.ts';
import { run } from '../../command.ts';
import { sourcesOf } from '../../kit/kit.ts';
import { flannel, kubernetesPrograms } from '../../kit/recipes.ts';
import { type LabNode, labSpec, onNode } from '../../lab.ts';
import { pack } from '../../offline-files.ts';
import { installPackages } from '../debian-packages.ts';
import type { Cluster } from '../proofs.ts';
import { send } from '../send.ts';
import type { Stage } from '../stage.ts';

// Everything in which the lab differs from the procedure of 2018, whose programs do not run on today's systems.

/** Strict, so that no key of the original is left out. */
const masterConfiguration = z.strictObject({
  apiVersion: z.literal('kubeadm.k8s.io/v1alpha1'),
  kind: z.literal('MasterConfiguration'),
  api: z.looseObject({}),
  apiServerCertSANs: z.array(z.string()),
  etcd: z.looseObject({}),
  apiServerExtraArgs: z.record(z.string(), z.string()),
  networking: z.looseObject({}),
  kubeProxy: z.strictObject({ config: z.looseObject({}) }),
  kubernetesVersion: z.string(),
});

/** Writes each master's kubeadm configuration in today's form: the same values, and what a system container needs. */
export async function translateKubeadm(folder: string, { nodes, version }: Cluster): Promise<void> {
  for (const { name } of nodes.filter(({ role }) => role === 'master')) {
    const path = join(folder, 'hosts', name, kubeadmFile);
    const old = masterConfiguration.parse(load(await readFile(path, 'utf8')));
    const apiVersion = 'kubeadm.k8s.io/v1beta4';
    const extraArgs = Object.entries(old.apiServerExtraArgs).map(([flag, value]) => ({ name: flag, value }));
    const text = yaml(
      { apiVersion, kind: 'InitConfiguration', localAPIEndpoint: old.api },
      {
        ...{ apiVersion, kind: 'ClusterConfiguration', kubernetesVersion: `v${version}`, networking: old.networking },
        ...{ apiServer: { certSANs: old.apiServerCertSANs, extraArgs }, etcd: { external: old.etcd } },
      },
      {
        apiVersion: 'kubeproxy.config.k8s.io/v1alpha1',
        kind: 'KubeProxyConfiguration',
        ...old.kubeProxy.config,
        conntrack: { maxPerCore: 0 },
      },
    );
    await writeFile(path, text);
  }
}

/** The kernel has its modules built in, and kubeadm cannot read its configuration. */
export const containerCommands = `cd /usr/local/sbin
printf '#!/bin/sh\\n' >modprobe
printf '%s\\n' '#!/bin/sh' 'case $1 in init | join) set -- "$@" --ignore-preflight-errors=SystemVerification ;; esac' 'exec /usr/bin/kubeadm "$@"' >kubeadm
chmod +x modprobe kubeadm`;

/** The kubelet no longer speaks to Docker, so it uses Docker's containerd. */
const containerd = `version = 2
[plugins."io.containerd.grpc.v1.cri"]
sandbox_image = "registry.k8s.io/pause:3.10.1"
restrict_oom_score_adj = true
[plugins."io.containerd.grpc.v1.cri".containerd.runtimes.runc]
runtime_type = "io.containerd.runc.v2"
options = { SystemdCgroup = true }
`;

/** With the variables of 10-kubeadm.conf that the procedure sets. */
const kubelet = `[Service]
EnvironmentFile=-/var/lib/kubelet/kubeadm-flags.env
ExecStart=/usr/bin/kubelet --bootstrap-kubeconfig=/etc/kubernetes/bootstrap-kubelet.conf --kubeconfig=/etc/kubernetes/kubelet.conf --config=/var/lib/kubelet/config.yaml $KUBELET_KUBEADM_ARGS $KUBELET_CGROUP_ARGS $KUBELET_DNS_ARGS $KUBELET_EXTRA_ARGS
Restart=always
RestartSec=5
[Install]
WantedBy=multi-user.target
`;

const installed = `set -e; cd /root/packages
install kubeadm kubelet kubectl /usr/bin/
for file in cni-*; do install -D $file /opt/cni/bin/\${file#cni-}; done
cp containerd.toml /etc/containerd/config.toml; cp kubelet.service /etc/systemd/system/
systemctl daemon-reload; systemctl enable --quiet docker kubelet; systemctl restart containerd docker
ctr -n k8s.io images import images.tar >/dev/null`;

/** In place of point 5: Debian's Docker, the lab's programs and images, and Flannel's own manifest of today. */
export async function installCurrent(stage: Stage, { operator, nodes, version }: Cluster): Promise<void> {
  const { lab, signal } = stage;
  const all = await pack(stage, version, operator.bundle, labSpec(nodes));
  const packages = await stage.directory();
  const cni = ['bridge', 'host-local', 'loopback', 'portmap'].map((name) => `cni-${name}`);
  for (const name of [...kubernetesPrograms.host, 'images.tar', ...cni]) await symlink(join(all, name), join(packages, name));
  await mkdir(join(all, 'release'));
  for (const name of ['etcd', 'etcdctl']) await symlink(join(all, name), join(all, 'release', name));
  const archive = join(packages, `etcd-v${versions.etcd}-linux-amd64.tar.gz`);
  await run('tar', ['--dereference', '-I', 'gzip -1', '-cf', archive, '-C', all, 'release']);
  const sources = await sourcesOf(`${flannel.module ?? ''}@v${flannel.version}`, signal);
  await copyFile(join(sources, 'Documentation/kube-flannel.yml'), join(packages, 'kube-flannel.yml'));
  await writeFile(join(packages, 'containerd.toml'), containerd);
  await writeFile(join(packages, 'kubelet.service'), kubelet);
  const install = async (node: LabNode) => {
    await installPackages(stage, node, ['docker.io']);
    await send(stage, packages, node, '/root/packages');
    await onNode(lab, node.name, installed, { signal });
  };
  await Promise.all(nodes.map(install));
}
