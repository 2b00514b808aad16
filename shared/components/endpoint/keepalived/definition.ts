import { z } from 'zod';
import { archOf, requireImage } from '../../../bundle/resources.ts';
import { layout } from '../../../model/layout.ts';
import type { Resource } from '../../../plan/resources/resource.ts';
import { address, dnsName } from '../../../model/scalars.ts';
import { setting } from '../../../model/setting.ts';
import * as core from '../../../plan/steps/core.ts';
import { stepId } from '../../../plan/step-draft.ts';
import type { StepKind } from '../../../plan/step-kind.ts';
import type { ComponentNode, Peer, ComponentContext } from '../../component.ts';
import { endpoint, type EndpointPod, portSetting, routerIdField, routerIdSetting } from '../endpoint.ts';
import { balancers } from './balancers.ts';
import { keepalivedCheck } from './health-check.ts';
import {
  vipReleaseSeconds,
  keepalivedConfig,
  keepalivedContainer,
  keepalivedPaths,
  keepalivedPod,
  keepalivedRevision,
  type Settings as KeepalivedSettings,
} from './keepalived.ts';
import { repository } from '../../load-balancer/repository.ts';

const schema = z.strictObject({
  kind: z.literal('keepalived'),
  address: setting(address, {
    about: {
      en: 'a free IP in the masters’ subnet; it fails over to another master',
      zh: 'master 所在网段中的空闲地址；某台 master 故障时转移到其他 master',
    },
  }),
  name: setting(dnsName.optional(), {
    about: {
      en: 'a DNS name for the VIP, added to every node’s `/etc/hosts` and to the API server certificate',
      zh: '该地址的域名，写入各节点的 `/etc/hosts` 和证书',
    },
  }),
  port: portSetting,
  virtualRouterId: routerIdSetting,
  balancer: setting(z.enum(['none', 'haproxy', 'nginx']).default('none'), {
    about: {
      en: '`haproxy` or `nginx`: balances API requests across all masters; otherwise only the VIP holder serves them',
      zh: '`haproxy` 或 `nginx`：由所有 master 分担请求，而不只是持有虚拟 IP 的那一台',
    },
    mutability: 'reconfigure',
  }),
});
type Settings = z.output<typeof schema>;

const findBalancer = ({ balancer }: Settings) => (balancer === 'none' ? undefined : balancers[balancer]);

function listPods(settings: Settings): EndpointPod[] {
  const { config, check } = keepalivedPaths;
  const keepalivedEntry: EndpointPod = { name: keepalivedContainer, on: 'masters', files: [config, check], holdsVip: true };
  const balancer = findBalancer(settings);
  if (balancer === undefined) return [keepalivedEntry];
  const { name, paths, healthPage } = balancer;
  // `paths[0]` is the pod's manifest; `forwards`: the pod sends VIP traffic to other masters while the local API server is down
  return [keepalivedEntry, { name, on: 'masters', files: paths.slice(1), ...(healthPage && { forwards: true }) }];
}

const vipStep: StepKind = {
  title: 'endpoint',
  label: { en: 'VIP (Keepalived)', zh: '虚拟 IP（Keepalived）' },
  typicalMs: 300,
};

/** A VIP that Keepalived moves between the masters. */
export const keepalived = endpoint({
  id: 'keepalived',
  schema,
  isDefault: true,
  name: { en: 'A VIP (Keepalived)', zh: '虚拟 IP（Keepalived）' },
  summary: {
    en: 'The usual choice. Needs a free address in the masters’ subnet, and VRRP between them.',
    zh: '通常选这一项。需要 master 所在子网中的一个空闲 IP，且 master 之间可通过 VRRP。',
  },
  addressHint: {
    en: 'A free IP in the masters’ subnet; it fails over to another master',
    zh: 'master 所在网段中的空闲 IP；某台 master 故障时漂移到其他 master',
  },
  fields: {
    name: {
      label: { en: 'Domain name', zh: '域名' },
      hint: {
        en: 'Optional. Added to every node’s /etc/hosts and to the API server certificate',
        zh: '写入各节点的 /etc/hosts 和证书；可留空',
      },
    },
    virtualRouterId: routerIdField,
    balancer: {
      label: { en: 'Load balancer', zh: '负载均衡' },
      hint: {
        en: 'Without a load balancer, only the master that holds the VIP serves API requests. With a load balancer, the API server sees that master’s IP as the source IP, not the client’s. You can change this later.',
        zh: '不启用时，由持有虚拟 IP 的 master 单独应答。之后可更改。启用后 API 看到的来源地址是该 master，而不是客户端。',
      },
      choices: {
        none: { en: 'None', zh: '无' },
        haproxy: { en: 'HAProxy: balance across all masters', zh: 'HAProxy：所有 master 分担请求' },
        nginx: { en: 'NGINX: balance across all masters', zh: 'NGINX：所有 master 分担请求' },
      },
      advanced: true,
    },
  },
  // removes the static pods from a host before the kubelet has run there
  cleanupResources: [keepalivedPaths.pod, ...Object.values(balancers).map(({ paths: [pod] }) => pod)].map((path) => ({
    kind: 'absent',
    path,
  })),
  ownedNames: { config: ['keepalived'], run: ['keepalived'] },
  revisionFile: keepalivedPaths.revision,
  pod: keepalivedContainer,
  images: [{ repository }],
  steps: [vipStep],
  resolve: (settings) => ({
    vip: settings.address,
    ...(settings.name !== undefined && { name: settings.name, hosts: () => [`${settings.address} ${settings.name}`] }),
    apiPort: settings.port,
    vrrp: true,
    pods: listPods(settings),
    // a load balancer listens on the same port, on the VIP
    apiServerFlags: { 'permit-port-sharing': 'true' },
    /**
     * Keepalived as a static pod on every master. On the first master it starts before `kubeadm init`, so that the VIP works
     * as soon as the API server answers. On the others it starts after they have joined.
     */
    steps: ({ bundle, masters, first, peers, peersOnly, trustAnchor }) =>
      masters.map((node) => ({
        phase: 'endpoint',
        kind: vipStep,
        node,
        needs: [stepId(node === first ? core.certificates : core.join, node)],
        resources: [
          ...keepalivedFiles({ ...settings, peersOnly }, peers, node),
          { kind: 'directory', path: layout.staticPods, mode: 0o755 },
          podManifest(keepalivedPaths.pod, keepalivedPod(requireImage(bundle, archOf(node), repository).name)),
          keepalivedReload({ ...settings, peersOnly }, peers, node),
          ...balancerResources(settings, { peers, trustAnchor }, node, requireImage(bundle, archOf(node), repository).name),
        ],
      })),
    // updates a master when its VRRP peers change; `peersOnly`: adverts from other hosts are ignored
    peers: ({ peers, peersOnly, additionalVip }, node) => [
      ...keepalivedFiles({ ...settings, peersOnly, additionalVip }, peers, node),
      keepalivedReload({ ...settings, peersOnly, additionalVip }, peers, node),
      ...balancerConfigResources(settings, peers, node),
    ],
    ...(settings.balancer !== 'none' && {
      backendResources: (masters, node) => balancerConfigResources(settings, masters, node),
    }),
    vipRelease: {
      // the check writes the release deadline to `deadlineFile`, then waits until the VIP
      // has left this master
      healthCheck: {
        name: 'vip-released',
        deadlineFile: keepalivedPaths.vipRelease,
        seconds: vipReleaseSeconds,
        checkScript: keepalivedPaths.check,
        marker: keepalivedPaths.legacyVipRelease,
        address: settings.address,
      },
      undo: [
        { kind: 'absent', path: keepalivedPaths.vipRelease },
        { kind: 'absent', path: keepalivedPaths.legacyVipRelease },
      ],
    },
  }),
});

/** The manifest of a static pod. */
const podManifest = (path: string, content: string): Resource => ({ kind: 'file', path, mode: 0o600, content });

type ConfigArgs = [Settings & KeepalivedSettings, readonly Peer[], ComponentNode];

/** Keepalived's health check script and configuration on a master. */
const keepalivedFiles = (...[settings, peers, node]: ConfigArgs): Resource[] => [
  {
    kind: 'file',
    path: keepalivedPaths.check,
    mode: 0o755,
    content: keepalivedCheck(settings, node, findBalancer(settings)?.healthPage),
  },
  { kind: 'file', path: keepalivedPaths.config, mode: 0o644, content: keepalivedConfig(settings, peers, node) },
];

const keepalivedReload = (...args: ConfigArgs): Resource => ({
  kind: 'reload',
  container: keepalivedContainer,
  // the file in which the running process records its revision
  noted: keepalivedPaths.revision,
  revision: keepalivedRevision(...args),
  timeoutSeconds: 60,
});

/** The configuration and reload of the load balancer, if there is one. */
const balancerConfigResources = (...args: ConfigArgs): Resource[] => findBalancer(args[0])?.configResources(...args) ?? [];

/** Installs the selected load balancer, and removes the others. */
function balancerResources(
  settings: Settings,
  { peers, trustAnchor }: Pick<ComponentContext, 'peers' | 'trustAnchor'>,
  node: ComponentNode,
  image: string,
): Resource[] {
  const chosen = findBalancer(settings);
  const pod = { image, tier: 'control-plane', requests: { cpu: '50m', memory: '64Mi' }, trustAnchor } as const;
  const others = Object.values(balancers).filter((one) => one !== chosen);
  return [
    ...balancerConfigResources(settings, peers, node),
    ...(chosen ? [podManifest(chosen.paths[0], chosen.pod(pod))] : []),
    ...others.flatMap(({ paths }) => paths.map((path) => ({ kind: 'absent', path }) as const)),
  ];
}
