import { portsOf } from '../spec/ports.ts';
import { problem } from '../problems/problem.ts';
import { type HostCheck, refusal } from './check.ts';

/** Every port that a component will use is free, except on hosts that belong to this cluster already. */
export const ports: HostCheck = {
  id: 'ports',
  name: { en: 'Ports', zh: '端口' },
  run: ({ spec, cluster, nodes }) => {
    const [ofMasters, ofWorkers] = [portsOf('master', spec), portsOf('worker', spec)];
    return nodes
      .filter((n) => n.facts.cluster !== cluster)
      .flatMap((n) =>
        (n.master ? ofMasters : ofWorkers)
          .filter((p) => n.facts.listeners.some((l) => l.port === p.port && l.protocol === p.protocol))
          .map((p) =>
            refusal(
              problem('check.port-taken', { port: p.port, protocol: p.protocol, component: p.component }, { host: n.name }),
            ),
          ),
      );
  },
  remedy: ({ params: { port } }) => (Number.isInteger(port) ? [`ss -lnp 'sport = :${String(port)}'`] : []),
};
