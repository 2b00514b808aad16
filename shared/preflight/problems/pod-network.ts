import { kind, list } from '../../problems/define.ts';

/** What an earlier pod network has left on a host. */
export const podNetwork = {
  'check.cni-configuration': kind<{ files: readonly string[]; own: string }>({
    retry: true,
    en: (p) => ({
      what: 'Another pod network is configured on the host',
      found: `/etc/cni/net.d: ${list(p.files)}`,
      expected: `no file there whose name comes before ${p.own}, because containerd uses the first one`,
      remedies: ['If nothing on the host needs it any more, move it to another directory, then check again'],
    }),
    zh: (p) => ({
      what: '主机上配置了另一个 Pod 网络',
      found: `/etc/cni/net.d：${list(p.files, '、')}`,
      expected: `该目录中没有文件名排在 ${p.own} 之前的文件，因为 containerd 使用第一个`,
      remedies: ['如果主机上不再需要它，请移到其他目录，然后重新检查'],
    }),
  }),
  'check.old-cards': kind<{ cards: readonly string[] }>({
    retry: true,
    en: (p) => ({
      what: 'The host has NICs of an earlier pod network',
      found: list(p.cards),
      expected: 'none: with their old addresses, new pods get no network',
      remedies: ['If nothing on the host uses them any more, delete them, then check again'],
    }),
    zh: (p) => ({
      what: '主机上有以前的 Pod 网络留下的网卡',
      found: list(p.cards, '、'),
      expected: '没有这些网卡：它们的旧地址会使新 Pod 没有网络',
      remedies: ['如果主机上不再使用，请删除，然后重新检查'],
    }),
  }),
  'check.manifest-pod-subnet': kind<{ file: string; at: string; found: string; podSubnet: string }>({
    retry: false,
    en: (p) => ({
      what: 'The manifest of the pod network has another pod subnet than the cluster',
      found: `${p.found} in ${p.file} (${p.at})`,
      expected: p.podSubnet,
      remedies: [
        `Set \`network.podSubnet\` to ${p.found}`,
        `Or write ${p.podSubnet} into the manifest, and build the bundle again`,
      ],
    }),
    zh: (p) => ({
      what: 'Pod 网络清单中的 Pod 网段与集群的不一致',
      found: `${p.file}（${p.at}）中为 ${p.found}`,
      expected: p.podSubnet,
      remedies: [`将 \`network.podSubnet\` 设为 ${p.found}`, `或将清单中的网段改为 ${p.podSubnet}，然后重新制作离线包`],
    }),
  }),
  'check.network-namespace': kind<{ file: string; found: readonly string[]; named: string }>({
    retry: false,
    en: (p) => ({
      what: 'The pods of the pod network are in another namespace',
      found: `${p.file}: ${list(p.found)}`,
      expected: `only ${list([...new Set(['kube-system', p.named])])}, because the tests look there`,
      remedies: ['Set `network.plugin.namespace` to the namespace in the manifest'],
    }),
    zh: (p) => ({
      what: 'Pod 网络的 Pod 位于其他命名空间',
      found: `${p.file}：${list(p.found, '、')}`,
      expected: `只有 ${list([...new Set(['kube-system', p.named])], '、')}，因为测试只查看这些命名空间`,
      remedies: ['将 `network.plugin.namespace` 设为清单中的命名空间'],
    }),
  }),
};
