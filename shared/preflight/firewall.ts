import { formFieldText, withValue } from '../spec/draft/form-values.ts';
import { problem } from '../problems/problem.ts';
import type { ClusterSpec } from '../spec/cluster-spec.ts';
import { formField } from '../spec/form-fields.ts';
import type { SiteNode } from '../cluster/site.ts';
import { blocker, type HostCheck, warning } from './check.ts';

/**
 * With IPVS, Service addresses are local to the host, so traffic from pods to them is filtered as input and dropped. Only
 * firewalld lets pods reach the host.
 */
const blocksIpvsServices = ({ merge }: ClusterSpec, { facts, identity }: SiteNode): boolean =>
  // existing nodes are not checked again
  identity === undefined && merge.kubeadm.kubeProxy['mode'] === 'ipvs' && facts.firewalls.some((one) => one !== 'firewalld');

/** Warns of a firewall that the spec leaves unmanaged. With `firewall: manage`, the deployment opens the ports. */
export const firewall: HostCheck = {
  id: 'firewall',
  name: { en: 'Firewalls', zh: '防火墙' },
  run: ({ spec, nodes }) =>
    spec.firewall === 'manage'
      ? nodes
          .filter((node) => blocksIpvsServices(spec, node))
          .map(({ name, facts }) => blocker(problem('check.firewall-ipvs', { services: facts.firewalls }, { host: name })))
      : nodes
          .filter(({ facts }) => facts.firewalls.length > 0)
          .map(({ name, facts }) => warning(problem('check.firewall', { services: facts.firewalls }, { host: name }))),
  fix: (_, current) => {
    const field = formField('firewall');
    const from = formFieldText(current, field) || field.defaultValue;
    return [{ what: 'firewall', from, to: 'manage', change: (draft) => withValue(draft, field, 'manage') }];
  },
  autoFix: ({ name: host, facts: { firewalls } }, spec) =>
    spec.firewall === 'manage' && firewalls.length > 0
      ? { what: 'firewall', host, found: firewalls.join(', '), to: 'manage' }
      : undefined,
};
