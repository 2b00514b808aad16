import { kind, list, type SamplesOf } from '../../../problems/define.ts';

const moveAgain = {
  en: {
    cli: 'Then run barque move again, without addresses',
    ui: 'Then click “Change addresses…” again, and leave the addresses empty',
  },
  zh: { cli: '然后再次执行 barque move，不指定 IP', ui: '然后再次选择“更换 IP…”，不填写 IP' },
};

const endpointObstacles = {
  port: {
    en: [
      'a port that differs from the current endpoint’s',
      'Keep the current port. Switching between a VIP and an external load balancer is supported only on port 6443',
    ],
    zh: ['端口不同', '请保持端口不变。只有使用 6443 端口时，已有负载均衡与虚拟 IP 才能互换'],
  },
  'same-address': {
    en: [
      'a new endpoint kind that uses the current endpoint’s address',
      'Choose a new address: both endpoints run during the change',
    ],
    zh: ['API 地址类型不同，但地址相同', '请使用新地址：更换期间新旧两个 API 地址同时运行'],
  },
  'no-address': {
    en: ['an endpoint kind without a valid address', 'Also give the new VIP, or the address of the load balancer'],
    zh: ['指定了 API 地址类型，但没有有效的地址', '请同时提供新的虚拟 IP 或负载均衡的地址'],
  },
  'with-nodes': {
    en: [
      'both a different endpoint kind and new node addresses',
      'Change the endpoint kind and the node addresses in separate runs',
    ],
    zh: ['同时更换 API 地址类型和节点 IP', '请分两次更换'],
  },
  'no-bundle': {
    en: ['no bundle, but the new endpoint needs a container image', 'Pass the cluster’s current bundle with --bundle'],
    zh: ['未提供离线包，而新的 API 地址需要容器镜像', '请用 --bundle 指定集群当前使用的离线包'],
  },
  'unmanaged-nodes': {
    en: [
      'nodes that joined without Barque and would not be able to resolve the new endpoint’s DNS name',
      'Remove those nodes first, or choose a VIP',
    ],
    zh: ['存在未通过 Barque 加入的节点，它们无法解析该 API 地址的名称', '请先移除这些节点，或改用虚拟 IP'],
  },
} as const;
export type EndpointObstacle = keyof typeof endpointObstacles;

/** The problems of a move while the cluster runs. */
export const rollingMoveProblems = {
  'move.endpoint-unsupported': kind<{ reason: EndpointObstacle }>({
    retry: false,
    en: (p) => ({
      what: 'Barque cannot change to this endpoint',
      found: endpointObstacles[p.reason].en[0],
      expected: 'an endpoint that can run alongside the current one',
      remedies: [endpointObstacles[p.reason].en[1]],
    }),
    zh: (p) => ({
      what: 'Barque 无法更换为此 API 地址',
      found: endpointObstacles[p.reason].zh[0],
      expected: '可与当前 API 地址同时运行的新地址',
      remedies: [endpointObstacles[p.reason].zh[1]],
    }),
  }),
  'move.in-progress': kind<{ changes: readonly string[] }>({
    retry: false,
    en: (p) => ({
      what: 'An earlier address change is incomplete',
      found: list(p.changes),
      expected: 'one address change at a time',
      remedies: [
        {
          cli: 'Finish the earlier change: run barque move without addresses',
          ui: 'Finish the earlier change: continue with the addresses left empty',
        },
      ],
    }),
    zh: (p) => ({
      what: '上一次 IP 更换尚未完成',
      found: list(p.changes, '、'),
      expected: '同一时间只进行一次更换',
      remedies: [{ cli: '先完成上次更换：执行 barque move，不指定 IP', ui: '先完成上次更换：不填写 IP' }],
    }),
  }),
  'move.node-unavailable': kind<{ needs: 'masters' | 'nodes' }>({
    retry: true,
    en: (p) => ({
      what: 'This node is unavailable',
      found: 'no SSH connection, a node that is not Ready, or a control plane component that is down',
      expected:
        p.needs === 'masters'
          ? 'all other masters healthy, to keep quorum while one master’s address changes'
          : 'all nodes Ready: each must switch to the new endpoint',
      remedies: ['Bring the node back, or remove it from the cluster'],
    }),
    zh: (p) => ({
      what: '此节点不可用',
      found: 'SSH 无法连接、节点未就绪，或控制平面组件已停止',
      expected:
        p.needs === 'masters'
          ? '其他 master 均正常：更换 master IP 期间由它们维持多数派'
          : '所有节点就绪：每个节点都需切换到新的 API 地址',
      remedies: ['恢复该节点，或将其移出集群'],
    }),
  }),
  'move.remove-old-address': kind<{ address: string; role: 'master' | 'worker' }>({
    retry: false,
    isNotice: true,
    en: (p) => ({
      what: 'The host still has its old address',
      found: `The host may use ${p.address} as the source address of its connections.`,
      expected:
        p.role === 'master'
          ? 'etcd and the firewalls accept both addresses until the address change is complete. Until then, you cannot apply the spec, upgrade or renew certificates.'
          : 'The firewalls accept both addresses until you next apply the spec.',
      remedies: [`After this run, remove ${p.address} from the host`, ...(p.role === 'master' ? [moveAgain.en] : [])],
    }),
    zh: (p) => ({
      what: '主机仍配置有原 IP',
      found: `主机发起连接时可能以 ${p.address} 作为源地址。`,
      expected:
        p.role === 'master'
          ? '更换完成之前，etcd 和防火墙同时接受新旧两个 IP；其间无法应用配置、升级或续期证书。'
          : '下次应用配置之前，防火墙同时接受新旧两个 IP。',
      remedies: [`本次执行结束后，从主机上删除 ${p.address}`, ...(p.role === 'master' ? [moveAgain.zh] : [])],
    }),
  }),
  'move.old-endpoint-kept': kind<{ address: string }>({
    retry: false,
    isNotice: true,
    en: (p) => ({
      what: 'The old endpoint keeps running',
      found: `Clients can still use ${p.address}.`,
      expected: 'Until the old endpoint is removed, you cannot apply the spec, upgrade or renew certificates.',
      remedies: ['Switch your clients to the new kubeconfig', moveAgain.en],
    }),
    zh: (p) => ({
      what: '原有的 API 地址继续运行',
      found: `客户端仍可使用 ${p.address}。`,
      expected: '移除之前，无法应用配置、升级或续期证书。',
      remedies: ['让客户端改用新的 kubeconfig', moveAgain.zh],
    }),
  }),
  'move.unmanaged-kubelets': kind<{ nodes: readonly string[]; url: string }>({
    retry: false,
    isNotice: true,
    en: (p) => ({
      what: 'Nodes that joined without Barque are not switched to the new endpoint',
      found: `The kubelets on ${list(p.nodes)} may use the old endpoint.`,
      expected: 'When the old endpoint is removed, these nodes become NotReady, and their pods are evicted five minutes later.',
      remedies: [
        { cli: 'Keep the old endpoint for now, with --keep-old-endpoint', ui: 'Keep the old endpoint for now' },
        `On those nodes, set \`server: ${p.url}\` in /etc/kubernetes/kubelet.conf, and restart the kubelet`,
      ],
    }),
    zh: (p) => ({
      what: 'Barque 不会切换未通过它加入的节点',
      found: `${list(p.nodes, '、')} 上的 kubelet 可能仍在使用原有的 API 地址。`,
      expected: '该地址移除后，这些节点将变为 NotReady，其 Pod 在五分钟后被驱逐。',
      remedies: [
        { cli: '使用 --keep-old-endpoint 暂时保留原有的 API 地址', ui: '暂时保留原有的 API 地址' },
        `在这些节点的 /etc/kubernetes/kubelet.conf 中设置 \`server: ${p.url}\`，并重启 kubelet`,
      ],
    }),
  }),
};

export const rollingMoveSamples: SamplesOf<typeof rollingMoveProblems> = {
  'move.endpoint-unsupported': [{ reason: 'port' }],
  'move.in-progress': [{ changes: ['m2: 10.77.0.12 → 10.77.0.112'] }],
  'move.node-unavailable': [{ needs: 'masters' }, { needs: 'nodes' }],
  'move.remove-old-address': [
    { address: '10.77.0.12', role: 'master' },
    { address: '10.77.0.21', role: 'worker' },
  ],
  'move.old-endpoint-kept': [{ address: '10.77.0.5' }],
  'move.unmanaged-kubelets': [{ nodes: ['gpu-1'], url: 'https://10.77.0.6:6443' }],
};
