import { problem } from '../problems/problem.ts';
import { defaultStorage, type NodeStorage } from '../spec/resolve.ts';
import { type HostCheck, refusal } from './check.ts';
import { layout } from '../model/layout.ts';
import { isControlPlane } from '../spec/roles.ts';

/** Residual files that show that a host is or was a node of some cluster. */
export const residualClusterPaths = [
  '/etc/kubernetes/admin.conf',
  '/etc/kubernetes/kubelet.conf',
  '/etc/kubernetes/manifests/kube-apiserver.yaml',
  '/etc/kubernetes/pki/ca.key',
  '/var/lib/etcd/member',
  '/var/lib/kubelet/pki',
  '/etc/rancher',
  '/etc/k0s',
] as const;

/** Residual files in the spec's storage directories, which an earlier cluster may have used too. */
const dataPaths = ({ etcd, kubelet }: NodeStorage): readonly string[] => [`${etcd}/member`, `${kubelet}/pki`];

/** The kubelet deletes every entry of these directories that belongs to none of its pods. `/*` matches any entry. */
const prunedPaths = ({ kubelet, logs }: NodeStorage): readonly string[] => [
  ...(logs === defaultStorage.logs ? [] : [`${logs}/*`]),
  ...(kubelet === defaultStorage.kubelet ? [] : [`${kubelet}/pods/*`]),
];

/** The keys of another etcd on the host. An external etcd member would overwrite them, and private keys are never backed up. */
const etcdKeys = ['server', 'peer', 'client'].map((name) => `${layout.etcdPki}/${name}.key`);

/** The preflight check for files of another cluster. Its findings are refusals: blockers that cannot be overridden. */
export const residualFilesCheck: HostCheck = {
  id: 'leftovers',
  name: { en: 'Leftovers from other clusters', zh: '其他集群的残留' },
  needs: { paths: [...residualClusterPaths, ...etcdKeys], data: (storage) => [...dataPaths(storage), ...prunedPaths(storage)] },
  run: ({ cluster, nodes, spec, members }) =>
    nodes.flatMap((node) => {
      // `facts.cluster`: the cluster uid in the host's marker file; `facts.present`: the probed paths that exist
      if (node.facts.cluster === cluster) {
        // a host with this cluster's uid that is not a member was unreachable when it was removed, so it was not cleaned up
        const paths =
          members?.has(node.name) === false ? residualClusterPaths.filter((path) => node.facts.present.includes(path)) : [];
        return paths.length > 0 ? [refusal(problem('cluster.left-before', { paths }, { host: node.name }))] : [];
      }
      if (node.facts.cluster !== undefined)
        return [refusal(problem('check.other-cluster', { found: node.facts.cluster, expected: cluster }, { host: node.name }))];
      const writesEtcdKeys = isControlPlane(node) && spec.etcd.topology === 'external' && spec.etcd.files === 'standard';
      const paths = new Set([...residualClusterPaths, ...dataPaths(node.storage), ...(writesEtcdKeys ? etcdKeys : [])]);
      const found = [...paths].filter((path) => node.facts.present.includes(path));
      if (found.length > 0) return [refusal(problem('check.leftovers', { paths: found }, { host: node.name }))];
      const nonEmptyDirectories = prunedPaths(node.storage).filter((path) => node.facts.present.includes(path));
      return nonEmptyDirectories.map((path) =>
        refusal(problem('check.directory-in-use', { path: path.slice(0, -2) }, { host: node.name })),
      );
    }),
};
