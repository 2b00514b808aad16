const label = 'pod-security.kubernetes.io/enforce';

/**
 * Lists the pods that the Pod Security level `baseline` would reject, in namespaces without an enforce label. A dry run.
 * https://kubernetes.io/docs/tasks/configure-pod-container/enforce-standards-namespace-labels/
 */
export const baselineQuery = ['label', 'namespaces', '--dry-run=server', `--selector=!${label}`, `${label}=baseline`] as const;

/** The namespaces with pods that violate `baseline`; `unknown` if the query failed. */
export type BaselineViolations = readonly string[] | 'unknown';

/** Parses kubectl's output of `baselineQuery`. */
export function parseBaselineViolations(
  answer: { readonly status: number; readonly errors: string } | undefined,
): BaselineViolations {
  if (answer?.status !== 0 || /only checked against|failed to list pods/.test(answer.errors)) return 'unknown';
  const warnings = answer.errors.matchAll(/existing pods in namespace "([a-z0-9-]{1,63})" violate/g);
  return [...new Set([...warnings].flatMap(([, name]) => name ?? []))].slice(0, 200);
}
