import { endpointOf } from '../components/chosen.ts';
import { problem } from '../problems/problem.ts';
import { type Check, warning } from './check.ts';

/** The consequences of new masters, and what the customer has to do. */
export const newMasters: Check = {
  id: 'new-masters',
  name: { en: 'Masters that join', zh: '新加入的 master' },
  appliesTo: ({ scope, masters }) => scope.kind === 'follow' && masters.some(({ name }) => scope.joining.has(name)),
  run: ({ spec, scope, masters }) => {
    const { balancer } = endpointOf(spec.endpoint);
    const coming = masters.filter(({ name }) => scope.kind === 'follow' && scope.joining.has(name));
    if (coming.length === 0) return [];
    return [
      ...(masters.length - coming.length === 1 ? [warning(problem('check.second-master', {}))] : []),
      ...(balancer === undefined
        ? []
        : [warning(problem('check.balancer-to-tell', { masters: coming.map(({ nodeAddress }) => nodeAddress), balancer }))]),
    ];
  },
};
