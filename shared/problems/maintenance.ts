import { kind } from './define.ts';

/** Cordons, reboots and rolling updates. */
export const maintenanceProblems = {
  'node.cordoned-by-other': kind<{ hostname: string }>({
    retry: false,
    en: (p) => ({
      what: 'Somebody else has cordoned the node',
      found: 'an unschedulable node without a label of Barque',
      expected: 'a node that Barque has cordoned',
      remedies: [`Find out why it was cordoned. If it may have pods again: kubectl uncordon ${p.hostname}`],
    }),
    zh: (p) => ({
      what: '该节点是由其他人停止调度的',
      found: '节点不可调度，但没有 Barque 的标签',
      expected: '由 Barque 停止调度的节点',
      remedies: [`请先确认停止调度的原因。可以恢复时执行：kubectl uncordon ${p.hostname}`],
    }),
  }),
  'node.unavailable': kind<Record<string, never>>({
    retry: true,
    en: () => ({
      what: 'A rolling update needs this node',
      found: 'a node that is unreachable or unhealthy',
      expected: 'a healthy node that answers over SSH; nothing was changed',
      remedies: ['Repair the node, or remove it from the cluster if it is lost'],
    }),
    zh: () => ({
      what: '滚动更新需要此节点',
      found: '节点无法连接或状态异常',
      expected: '节点健康且可通过 SSH 连接；未做任何更改',
      remedies: ['请修复该节点；若已永久失效，请将其移出集群'],
    }),
  }),
  'node.not-rebooted': kind<{ seconds: number }>({
    retry: true,
    en: (p) => ({
      what: 'The host did not reboot',
      found: `it still answers ${p.seconds} s after systemctl reboot`,
      expected: 'a host that shuts down',
      remedies: ['See what delays the shutdown (systemd-inhibit --list, systemctl list-jobs), or reboot it by hand; then resume'],
    }),
    zh: (p) => ({
      what: '主机没有重启',
      found: `执行 systemctl reboot ${p.seconds} 秒后主机仍有响应`,
      expected: '主机开始关机',
      remedies: ['请查看阻止关机的原因（systemd-inhibit --list、systemctl list-jobs），或手动重启，然后继续'],
    }),
  }),
  'cluster.api-outage': kind<{ masters: number }>({
    retry: false,
    en: (p) => ({
      what: 'The API is unavailable while a master restarts',
      found: `${p.masters} master${p.masters === 1 ? '' : 's'}`,
      expected: 'three or more, for a rolling update without an outage',
      remedies: ['Choose a time at which nobody needs the API. Pods on other nodes keep running'],
    }),
    zh: (p) => ({
      what: 'master 重启期间 API 不可用',
      found: `${p.masters} 台 master`,
      expected: '至少三台，滚动更新才不会中断服务',
      remedies: ['请选择不需要 API 的时间。其他节点上的 Pod 会继续运行'],
    }),
  }),
  'monitor.no-service': kind<{ name: string }>({
    retry: false,
    en: (p) => ({
      what: `The Service ${p.name} cannot be monitored`,
      found: 'no such Service, or one without a cluster IP or a TCP port',
      expected: 'namespace/name of a Service that accepts TCP connections',
      remedies: ['Check the name: kubectl get services --all-namespaces'],
    }),
    zh: (p) => ({
      what: `无法监测 Service ${p.name}`,
      found: '没有此 Service，或它没有 ClusterIP 或 TCP 端口',
      expected: '接受 TCP 连接的 Service，写作 命名空间/名称',
      remedies: ['请核对名称：kubectl get services --all-namespaces'],
    }),
  }),
};
