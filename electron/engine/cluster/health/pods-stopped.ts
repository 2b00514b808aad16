import type { HealthCheck } from '../../../../shared/plan/resources/health-check.ts';
import { unmet } from '../../../../shared/problems/unmet.ts';
import type { Node } from '../../node/node.ts';
import { run } from '../../node/verbs.ts';
import { containerIdsQuery, parseRunningContainers, containerStartsQuery } from '../../resources/running-containers.ts';
import type { HealthProbe } from './probe.ts';

/** Checks that the static pods in `components` no longer run on the node. */
export const podsStopped =
  (node: Node, { node: name, components }: Extract<HealthCheck, { name: 'static-pods-stopped' }>): HealthProbe =>
  async (signal) => {
    const ids = components.map((component) =>
      containerIdsQuery(node.layout, { namespace: 'kube-system', pod: `${component}-${name}`, container: component }),
    );
    const answers = await node.request(
      [...ids, containerStartsQuery(node.layout)].map(({ seconds, argv }) => run(seconds, argv)),
      signal,
    );
    const starts = answers.at(-1);
    // `find` exits with 1 if no container has run since boot; after any other failure the pods' state is unknown
    if (answers.some(({ status }, i) => status > (i < ids.length ? 0 : 1))) return [unmet('no-answer', 'containerd')];
    return components
      .filter((_, i) => parseRunningContainers(answers[i], starts).length > 0)
      .map((component) => unmet('still-runs', component));
  };
