import { problem } from '../problems/problem.ts';
import { defaultStorage, type NodeStorage } from '../spec/resolve.ts';
import { type HostCheck, refusal } from './check.ts';
import { layout } from '../model/layout.ts';

/** Files that an earlier or another cluster leaves on a host. */
export const leftoverPaths = [
  '/etc/kubernetes/admin.conf',
  '/etc/kubernetes/kubelet.conf',
  '/etc/kubernetes/manifests/kube-apiserver.yaml',
  '/etc/kubernetes/pki/ca.key',
  '/var/lib/etcd/member',
  '/var/lib/kubelet/pki',
  '/etc/rancher',
  '/etc/k0s',
] as const;

/** The same below the directories of a spec, which an earlier cluster may have used too. */
const dataPaths = ({ etcd, kubelet }: NodeStorage): readonly string[] => [`${etcd}/member`, `${kubelet}/pki`];

/** The kubelet deletes every entry of these directories that belongs to none of its pods. `/*` asks for any entry. */
const pruned = ({ kubelet, logs }: NodeStorage): readonly string[] => [
  ...(logs === defaultStorage.logs ? [] : [`${logs}/*`]),
  ...(kubelet === defaultStorage.kubelet ? [] : [`${kubelet}/pods/*`]),
];

/** The keys of a site's own etcd. Those of an external member would replace them, and keys are never copied. */
const etcdKeys = ['server', 'peer', 'client'].map((name) => `${layout.etcdPki}/${name}.key`);

/** A host that belongs to another cluster is never taken over. */
export const leftovers: HostCheck = {
  id: 'leftovers',
  name: { en: 'Files of other clusters', zh: '其他集群的残留' },
  needs: { paths: [...leftoverPaths, ...etcdKeys], data: (storage) => [...dataPaths(storage), ...pruned(storage)] },
  run: ({ cluster, nodes, spec, members }) =>
    nodes.flatMap((n) => {
      if (n.facts.cluster === cluster) {
        // it was unreachable when it was removed
        const paths = members?.has(n.name) === false ? leftoverPaths.filter((p) => n.facts.present.includes(p)) : [];
        return paths.length > 0 ? [refusal(problem('cluster.left-before', { paths }, { host: n.name }))] : [];
      }
      if (n.facts.cluster !== undefined)
        return [refusal(problem('check.other-cluster', { found: n.facts.cluster, expected: cluster }, { host: n.name }))];
      const hasKeys = n.master && spec.etcd.topology === 'external' && spec.etcd.files === 'standard';
      const paths = new Set([...leftoverPaths, ...dataPaths(n.storage), ...(hasKeys ? etcdKeys : [])]);
      const found = [...paths].filter((p) => n.facts.present.includes(p));
      if (found.length > 0) return [refusal(problem('check.leftovers', { paths: found }, { host: n.name }))];
      const used = pruned(n.storage).filter((p) => n.facts.present.includes(p));
      return used.map((p) => refusal(problem('check.directory-in-use', { path: p.slice(0, -2) }, { host: n.name })));
    }),
};
