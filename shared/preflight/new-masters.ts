import { resolveEndpoint } from '../components/chosen.ts';
import { problem } from '../problems/problem.ts';
import { type Check, warning } from './check.ts';

/** When masters join, warns if etcd will pass through two members, and if an external load balancer must be updated. */
export const newMasters: Check = {
  id: 'new-masters',
  name: { en: 'Joining masters', zh: '新加入的 master' },
  // only when an existing cluster is reconciled
  appliesTo: ({ scope, masters }) => scope.kind === 'reconcile' && masters.some(({ name }) => scope.joining.has(name)),
  run: ({ spec, scope, masters }) => {
    const { balancer } = resolveEndpoint(spec.endpoint);
    const joining = masters.filter(({ name }) => scope.kind === 'reconcile' && scope.joining.has(name));
    if (joining.length === 0) return [];
    return [
      ...(masters.length - joining.length === 1 ? [warning(problem('check.second-master', {}))] : []),
      // the new masters must be added to the external load balancer
      ...(balancer === undefined
        ? []
        : [warning(problem('check.balancer-to-tell', { masters: joining.map(({ nodeAddress }) => nodeAddress), balancer }))]),
    ];
  },
};
