import type { HealthCheck } from '../../../../shared/plan/resources/health-check.ts';
import { unmet } from '../../../../shared/problems/unmet.ts';
import type { Node } from '../../node/node.ts';
import { run } from '../../node/verbs.ts';
import { certificatesQuery } from '../certificates/inventory.ts';
import { quickKubectl } from './kubernetes.ts';
import type { HealthProbe } from './probe.ts';

/** Checks that the ConfigMap from which pods get the CA equals the master's file, in each of the namespaces. */
export const caPublished =
  (node: Node, { path, namespaces }: Extract<HealthCheck, { name: 'ca-published' }>): HealthProbe =>
  async (signal) => {
    const query = (namespace: string) =>
      quickKubectl(
        node.layout,
        '--namespace',
        namespace,
        'get',
        'configmap',
        'kube-root-ca.crt',
        '-o',
        'jsonpath={.data.ca\\.crt}',
      );
    const [file, ...published] = await node.request(
      [certificatesQuery(path), ...namespaces.map(query)].map((argv) => run(10, argv)),
      signal,
    );
    const expected = file?.output.trim() ?? '';
    if (expected === '') return [unmet('no-certificate', path)];
    return namespaces.filter((_, index) => published[index]?.output.trim() !== expected).map((name) => unmet('other-ca', name));
  };
