import { z } from 'zod';
import { tryParseJson } from '../../../../shared/model/text/json.ts';
import type { HealthCheck } from '../../../../shared/plan/resources/health-check.ts';
import { unmet } from '../../../../shared/problems/unmet.ts';
import type { Node } from '../../node/node.ts';
import { run } from '../../node/verbs.ts';
import { extractEvidence } from '../../ssh/evidence.ts';
import type { Diagnose } from './diagnose.ts';
import { quickKubectl } from './kubernetes.ts';
import type { HealthProbe } from './probe.ts';

const condition = z.object({ type: z.string(), status: z.string() });
const pod = z.object({
  metadata: z.object({ name: z.string(), namespace: z.string() }),
  status: z.object({ conditions: z.array(condition).optional() }).optional(),
});
/** `items` is null until the kubelet has read its manifests. */
const podList = z.object({ items: z.array(pod).nullable() });

/**
 * Checks static pods at their kubelet. After a kubelet's restart the mirror pods still show the status that the old kubelet
 * reported, while a new version may be about to replace the pods.
 */
export function staticPodsReady(
  node: Node,
  { kubelet, pods }: Extract<HealthCheck, { name: 'static-pods-ready' }>,
): { probe: HealthProbe; diagnose: Diagnose } {
  // the kubelet's serving certificate may be self-signed
  const query = run(
    10,
    quickKubectl(node.layout, '--server', kubelet, 'get', '--raw', '/pods', '--insecure-skip-tls-verify=true'),
  );
  let errors = '';
  return {
    probe: async (signal) => {
      const [answer] = await node.request([query], signal);
      errors = answer.errors;
      const list = podList.safeParse(tryParseJson(answer.output)).data;
      if (answer.status !== 0 || list === undefined) return [unmet('no-answer', kubelet)];
      const ready = (list.items ?? [])
        .filter(({ metadata }) => metadata.namespace === 'kube-system')
        .filter(({ status }) => status?.conditions?.some((one) => one.type === 'Ready' && one.status === 'True'))
        .map(({ metadata }) => metadata.name);
      return pods.filter((name) => !ready.includes(name)).map((name) => unmet('not-ready', name));
    },
    diagnose: () => Promise.resolve(extractEvidence(errors)),
  };
}
