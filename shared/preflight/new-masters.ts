import { resolveEndpoint } from '../components/chosen.ts';
import { problem } from '../problems/problem.ts';
import { type Check, warning } from './check.ts';
import { etcdNodes } from '../spec/roles.ts';

/** When masters join, warns if etcd will pass through two members, and if an external load balancer must be updated. */
export const newMasters: Check = {
  id: 'new-masters',
  name: { en: 'Joining masters', zh: '新加入的 master' },
  // only when an existing cluster is reconciled
  appliesTo: ({ scope, masters }) => scope.kind === 'reconcile' && masters.some(({ name }) => scope.joining.has(name)),
  run: ({ spec, scope, masters, nodes }) => {
    const { balancer } = resolveEndpoint(spec.endpoint);
    const joining = masters.filter(({ name }) => scope.kind === 'reconcile' && scope.joining.has(name));
    if (joining.length === 0) return [];
    return [
      ...(joining.some(({ etcd }) => etcd) && etcdNodes({ nodes }).filter((node) => !joining.includes(node)).length === 1
        ? [warning(problem('check.second-master', {}))]
        : []),
      // the new masters must be added to the external load balancer
      ...(balancer === undefined
        ? []
        : [warning(problem('check.balancer-to-tell', { masters: joining.map(({ nodeAddress }) => nodeAddress), balancer }))]),
    ];
  },
};
