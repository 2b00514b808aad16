import { z } from 'zod';
import { requireImage } from '../../../bundle/resources.ts';
import { layout } from '../../../model/layout.ts';
import { dnsName } from '../../../model/scalars.ts';
import { setting } from '../../../model/setting.ts';
import type { HealthCheck } from '../../../plan/resources/health-check.ts';
import type { Resource } from '../../../plan/resources/resource.ts';
import { join } from '../../../plan/steps/core.ts';
import { stepId } from '../../../plan/step-draft.ts';
import type { StepKind } from '../../../plan/step-kind.ts';
import type { Peer } from '../../component.ts';
import { endpoint, portSetting } from '../endpoint.ts';
import { haproxyFiles, haproxyPod } from '../../load-balancer/haproxy.ts';
import { repository } from '../../load-balancer/repository.ts';
import { balancer, balancerConfiguration, readinessScript } from './balancer.ts';

const { config, revision: revisionFile, pod: podFile } = haproxyFiles(balancer);

const localBalancer: StepKind = {
  title: 'node-local-balancer',
  label: { en: 'node-local load balancer', zh: '节点本地负载均衡' },
  typicalMs: 300,
  skipWarning: {
    en: 'This node connects to the masters directly. If a master is unreachable, new connections time out before they fail over to the next master.',
    zh: '此节点直接访问各 master。某台 master 断网时，新连接需等待其超时后才改用下一台。',
  },
};

/**
 * A load balancer on every worker, and no VIP: for networks that block VRRP or floating addresses. Every node knows the endpoint
 * by a name in its /etc/hosts. The name resolves first to localhost, where a worker has HAProxy and a master its API server, and
 * then to each master. Kubernetes components try the addresses in this order, so the name also works before HAProxy runs (while
 * the node joins) and while it restarts.
 */
export const nodeLocal = endpoint({
  id: 'node-local',
  schema: z.strictObject({
    kind: z.literal('node-local'),
    address: setting(dnsName.default('kube-api.internal'), {
      about: {
        en: "the DNS name of the API server, in every node's `/etc/hosts`",
        zh: '节点访问 API 所用的名称，写入各节点的 `/etc/hosts`',
      },
    }),
    port: portSetting,
  }),
  name: { en: 'A load balancer on every node', zh: '各节点本地负载均衡' },
  summary: {
    en: 'For networks that do not support a floating VIP, such as most clouds. Clients outside the cluster get no failover.',
    zh: 'VIP 无法漂移时（如多数云环境）选用。集群外的客户端没有故障切换。',
  },
  addressHint: {
    en: 'The DNS name of the API server, added to each node’s /etc/hosts. Needs no VIP and no VRRP. External clients use the address of any master.',
    zh: '节点访问 API 所用的名称，写入各节点的 /etc/hosts。无需空闲 IP 和 VRRP。集群外部使用任一 master 的地址访问。',
  },
  fields: {},
  cleanupResources: [{ kind: 'absent', path: podFile }],
  ownedNames: { config: ['balancer'] },
  images: [{ repository }],
  runsOn: 'workers',
  steps: [localBalancer],
  resolve: (settings) => ({
    hosts: (masters) =>
      ['127.0.0.1', ...masters.map(({ nodeAddress }) => nodeAddress)].map((one) => `${one} ${settings.address}`),
    isNodeLocal: true,
    pods: [{ name: balancer.name, on: 'workers', files: [config] }],
    apiPort: settings.port,
    workerPorts: [{ protocol: 'tcp', port: settings.port, component: 'haproxy' }],
    steps: ({ bundle, arch, workers, peers }) => {
      const configResources = haproxyResources(settings.port, peers);
      const pod = haproxyPod(balancer, {
        image: requireImage(bundle, arch, repository).name,
        tier: 'node',
        requests: { cpu: '10m', memory: '32Mi' },
        ready: readinessScript,
      });
      return workers.map((node) => ({
        phase: 'endpoint',
        kind: localBalancer,
        node,
        needs: [stepId(join, node)],
        resources: [
          ...configResources,
          { kind: 'directory', path: layout.staticPods, mode: 0o755 },
          { kind: 'file', path: podFile, mode: 0o600, content: pod },
          { kind: 'health-check', check: apiHealthCheck(settings.port), timeoutSeconds: 60 },
          // restart the kubelet: it joined directly through a master, and would stay connected to that master
          { kind: 'service', unit: layout.kubeletUnit, started: true, watch: [podFile] },
        ],
        // applied again when masters are added or removed
        membership: { dependsOn: 'masters', resources: configResources },
      }));
    },
  }),
});

/** Checks that an API server answers through the balancer. */
const apiHealthCheck = (port: number): HealthCheck => {
  const certificate = `${layout.kubernetesPki}/ca.crt`;
  const serverFlags = ['--server', `https://127.0.0.1:${port}`, '--certificate-authority', certificate];
  const query = [`${layout.bin}/kubectl`, '--request-timeout=5s', '--token=none', ...serverFlags, 'get', '--raw', '/readyz'];
  return { name: 'certificate-served', certificate, query };
};

/** HAProxy's configuration on a worker, and the reload that applies it (`noted`: the file with the running revision). */
function haproxyResources(port: number, masters: readonly Peer[]): Resource[] {
  const { text, revision } = balancerConfiguration(port, masters);
  return [
    { kind: 'file', path: config, mode: 0o644, content: text },
    { kind: 'reload', container: balancer.name, noted: revisionFile, revision, timeoutSeconds: 60 },
  ];
}
