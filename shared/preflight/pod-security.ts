import { resolveNetwork } from '../components/chosen.ts';
import { problem } from '../problems/problem.ts';
import { blocker, type Check } from './check.ts';

/**
 * Reports the namespaces whose pods violate the `baseline` Pod Security level. Admission ignores running pods, so the rejection of
 * their replacements would otherwise show only weeks later, on a drain.
 */
export const podSecurity: Check = {
  id: 'pod-security',
  name: { en: 'Privileged pods', zh: '需要特权的 Pod' },
  appliesTo: ({ baselineViolations }) => baselineViolations !== undefined,
  run: ({ spec, baselineViolations = [] }) => {
    if (baselineViolations === 'unknown') return [blocker(problem('check.pod-security', { namespaces: [] }))];
    const exempt = ['kube-system', ...resolveNetwork(spec.network.plugin).namespaces];
    const namespaces = baselineViolations.filter((name) => !exempt.includes(name));
    return namespaces.length === 0 ? [] : [blocker(problem('check.pod-security', { namespaces }))];
  },
  remedy: ({ params: { namespaces } }) =>
    (Array.isArray(namespaces) ? namespaces : []).map(
      (name) => `kubectl label namespace ${String(name)} pod-security.kubernetes.io/enforce=privileged`,
    ),
};
