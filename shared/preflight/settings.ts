import type { Followed } from '../cluster/changeable.ts';
import { networkOf } from '../components/chosen.ts';
import { problem } from '../problems/problem.ts';
import type { Site } from '../cluster/site.ts';
import { type Check, refusal, warning } from './check.ts';

/** Settings that restart the API servers. */
const ofApiServer: readonly Followed[] = [
  'network.nodePorts',
  'apiServer.extraSans',
  'etcd.extraSans',
  'etcd.quota',
  'merge.kubeadm.cluster.apiServer',
];

/** What a change of settings costs an existing cluster, and what it leaves to do. */
export const settings: Check = {
  id: 'settings',
  name: { en: 'Changed settings', zh: '更改的设置' },
  appliesTo: ({ scope }) => scope.kind === 'follow',
  run: (site) => {
    const { spec, scope, masters } = site;
    const changed = scope.kind === 'follow' ? scope.settings : new Set<Followed>();
    const { leaves } = spec.certificates.validity;
    return [
      ...(masters.length === 1 && ofApiServer.some((setting) => changed.has(setting))
        ? [warning(problem('check.only-master-restarts', {}))]
        : []),
      ...(changed.has('network.plugin.backend') ? [warning(problem('check.pods-apart', {}))] : []),
      ...(changed.has('network.plugin.port') ? ofVxlanPort(site) : []),
      ...(changed.has('certificates.validity.leaves') ? [warning(problem('check.validity-later', { days: leaves }))] : []),
    ];
  },
};

/** The pod network deletes its device before it makes the new one, so a taken port would cut the node's pods off. */
function ofVxlanPort({ spec, nodes, formerly }: Site): ReturnType<Check['run']> {
  const { vxlanPort: port } = networkOf(spec.network.plugin);
  if (port === undefined) return [];
  const isOwn = formerly.some(({ network }) => networkOf(network.plugin).vxlanPort === port);
  const taken = { port, protocol: 'udp', component: spec.network.plugin.kind };
  return [
    warning(problem('check.vxlan-port-changes', { port })),
    ...nodes
      .filter(({ identity }) => identity !== undefined && !isOwn)
      .filter(({ facts }) => facts.listeners.some((one) => one.protocol === 'udp' && one.port === port))
      .map(({ name: host }) => refusal(problem('check.port-taken', taken, { host }))),
  ];
}
