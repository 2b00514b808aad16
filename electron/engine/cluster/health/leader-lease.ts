import { z } from 'zod';
import { tryParseJson } from '../../../../shared/model/text/json.ts';
import type { HealthCheck } from '../../../../shared/plan/resources/health-check.ts';
import type { Node } from '../../node/node.ts';
import { run } from '../../node/verbs.ts';
import { containerIdsQuery, containerStartsQuery, parseRunningContainers } from '../../resources/running-containers.ts';
import { quickKubectl } from './kubernetes.ts';
import type { HealthProbe } from './probe.ts';

const component = 'kube-controller-manager';

const lease = z.object({
  metadata: z.object({ resourceVersion: z.string().regex(/^\d{1,20}$/) }),
  spec: z.object({ holderIdentity: z.string(), renewTime: z.iso.datetime() }),
});

/**
 * Releases the lease of a controller manager that was restarted. Unlike the scheduler it does not do so when it exits, and then
 * no controller runs for 15 s. Its holder is gone if the running container started after the last renewal; both times are by this
 * host's clock. Always passes, because the lease expires anyway.
 */
export const releaseStaleLease =
  (node: Node, { node: hostname, server }: Extract<HealthCheck, { name: 'stale-lease-released' }>): HealthProbe =>
  async (signal) => {
    const { layout } = node;
    const onLease = (verb: string, ...args: readonly string[]) =>
      run(10, quickKubectl(layout, '--server', server, '-n', 'kube-system', verb, 'lease', component, ...args));
    const [answer] = await node.request([onLease('get', '-o', 'json')], signal);
    const { metadata, spec } = lease.safeParse(tryParseJson(answer.output)).data ?? {};
    if (!metadata || !spec?.holderIdentity.startsWith(`${hostname}_`)) return [];
    const ids = containerIdsQuery(layout, { namespace: 'kube-system', pod: `${component}-${hostname}`, container: component });
    const starts = containerStartsQuery(layout);
    const oldest = parseRunningContainers(
      ...(await node.request([run(ids.seconds, ids.argv), run(starts.seconds, starts.argv)], signal)),
    ).at(-1);
    if (!oldest || oldest.started * 1000 <= Date.parse(spec.renewTime)) return [];
    // with its resourceVersion, the patch fails if the lease was renewed or taken meanwhile
    const patch = JSON.stringify({ metadata, spec: { holderIdentity: '' } });
    await node.request([onLease('patch', '--type=merge', `--patch=${patch}`)], signal);
    return [];
  };
