/** The arguments of kubectl that list the pods of the cluster's DNS. */
export const dnsNodesQuery: readonly string[] = [
  ...['-n', 'kube-system', 'get', 'pods', '-l', 'k8s-app=kube-dns', '-o'],
  'jsonpath={range .items[*]}{.metadata.name} {.spec.nodeName} {.metadata.deletionTimestamp}{"\\n"}{end}',
];

/** Parses the output of `dnsNodesQuery`: the scheduled pods that are not terminating, and their distinct nodes. */
export function parseDnsPlacement(output: string): { readonly pods: readonly string[]; readonly nodes: readonly string[] } {
  const rows = [...output.matchAll(/^([a-z0-9][a-z0-9.-]{0,252}) ([a-z0-9][a-z0-9.-]{0,252}) ?$/gm)];
  return { pods: rows.map(([, pod = '']) => pod), nodes: [...new Set(rows.map(([, , node = '']) => node))] };
}
