import { type ApiView, type KubeNode, maintenanceLabel } from '../model/observed.ts';

const fields = [
  '{.kind}',
  '{.metadata.name}',
  '{.metadata.uid}',
  '{.status.conditions[?(@.type=="Ready")].status}',
  '{.status.addresses[?(@.type=="InternalIP")].address}',
  '{.status.nodeInfo.kubeletVersion}',
  '{.spec.unschedulable}',
  `{.metadata.labels.${maintenanceLabel}}`,
];

/** Lists the namespaces and the nodes in one request. The uid of kube-system identifies the cluster. */
export const clusterQuery = [
  ...['get', 'namespaces,nodes', '-o'],
  `jsonpath={range .items[*]}${fields.join('{"\\t"}')}{"\\n"}{end}`,
] as const;

const sanitize = (text: string | undefined): string => (text ?? '').replace(/[^\x20-\x7e]/g, '').slice(0, 300);

/** kubectl's errors if credentials are refused, or if a certificate on either side has expired or is not valid yet. */
const credentialError =
  /x509: certificate (has expired|is not valid)|not yet valid|expired certificate|bad certificate|Unauthorized|must be logged in/i;

/**
 * Parses the output of `clusterQuery`; `status` is kubectl's exit status. The API server responded (`answers`), rejected the
 * credentials (`refuses`) or is unresponsive (`silent`); `said` is the error message.
 */
export function parseApiView(answer: { readonly status: number; readonly output: string; readonly errors: string }): ApiView {
  const rows = answer.output.split('\n').map((line) => line.split('\t'));
  const uid = rows.find(([kind, name]) => kind === 'Namespace' && name === 'kube-system')?.[2];
  if (answer.status === 0 && uid !== undefined && uid !== '')
    return { kind: 'answers', uid: sanitize(uid), nodes: parseNodes(rows) };
  const lines = answer.errors
    .split('\n')
    .map(sanitize)
    .filter((line) => line !== '');
  const authError = lines.find((line) => credentialError.test(line));
  return authError === undefined ? { kind: 'silent', said: lines.at(-1) ?? '' } : { kind: 'refuses', said: authError };
}

const parseNodes = (rows: readonly (readonly string[])[]): KubeNode[] =>
  rows.flatMap(([kind, name, uid, ready, address, version, unschedulable, maintenance]) =>
    kind === 'Node' && /^[a-z0-9.-]{1,253}$/.test(name ?? '')
      ? [
          {
            name: sanitize(name),
            uid: sanitize(uid),
            ready: ready === 'True',
            // a dual-stack node lists its IPv4 address first
            address: sanitize(address?.split(' ')[0]),
            version: sanitize(version),
            ...(unschedulable === 'true' && { cordoned: true as const }),
            ...(unschedulable === 'true' && maintenance === 'true' && { maintenance: true as const }),
          },
        ]
      : [],
  );
