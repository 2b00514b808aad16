import type { HealthCheck } from '../../../../shared/plan/resources/health-check.ts';
import { unmet } from '../../../../shared/problems/unmet.ts';
import { Deadline } from '../../node/deadline.ts';
import type { Node } from '../../node/node.ts';
import { run } from '../../node/verbs.ts';
import {
  containerIdsQuery,
  killContainer,
  parseRunningContainers,
  containerStartsQuery,
} from '../../resources/running-containers.ts';
import type { HealthProbe } from './probe.ts';

/** Checks that the static pods in `components` no longer run on the node. */
export function podsStopped(
  node: Node,
  { node: name, components, graceSeconds = Infinity }: Extract<HealthCheck, { name: 'static-pods-stopped' }>,
): HealthProbe {
  const { layout } = node;
  const ids = components.map((component) =>
    containerIdsQuery(layout, { namespace: 'kube-system', pod: `${component}-${name}`, container: component }),
  );
  const grace = new Deadline(graceSeconds, node);
  return async (signal) => {
    const answers = await node.request(
      [...ids, containerStartsQuery(layout)].map(({ seconds, argv }) => run(seconds, argv)),
      signal,
    );
    const starts = answers.at(-1);
    // `find` exits with 1 if no container has run since boot; after any other failure the pods' state is unknown
    if (answers.some(({ status }, i) => status > (i < ids.length ? 0 : 1))) return [unmet('no-answer', 'containerd')];
    const running = components.map((_, i) => parseRunningContainers(answers[i], starts));
    if (grace.passed)
      await node.request(
        running.flat().map(({ id }) => killContainer(layout, id, 'SIGKILL')),
        signal,
      );
    return components.filter((_, i) => running[i]?.length !== 0).map((component) => unmet('still-runs', component));
  };
}
