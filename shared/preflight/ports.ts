import { listeningPorts } from '../spec/ports.ts';
import { problem } from '../problems/problem.ts';
import { type HostCheck, refusal } from './check.ts';

/**
 * Checks that every port that a component will use is free, except on hosts that belong to this cluster already. A port in use is
 * a `refusal`: a blocker that the operator cannot override.
 */
export const ports: HostCheck = {
  id: 'ports',
  name: { en: 'Ports', zh: '端口' },
  run: ({ spec, cluster, nodes }) => {
    return nodes
      .filter((node) => node.facts.cluster !== cluster)
      .flatMap((node) =>
        listeningPorts(node, spec)
          .filter((needed) => node.facts.listeners.some((l) => l.port === needed.port && l.protocol === needed.protocol))
          .map((needed) =>
            refusal(
              problem(
                'check.port-taken',
                { port: needed.port, protocol: needed.protocol, component: needed.component },
                { host: node.name },
              ),
            ),
          ),
      );
  },
  remedy: ({ params: { port } }) => (Number.isInteger(port) ? [`ss -lnp 'sport = :${String(port)}'`] : []),
};
