import { problem } from '../problems/problem.ts';
import { chosenPackages } from '../bundle/os-packages.ts';
import { chronyd, chronyOf, timePaths, timesyncd } from '../components/preparation/time/definition.ts';
import { type Check, refusal } from './check.ts';

/** The packages that contain the programs, by their names on Debian and Red Hat. */
const packageOf: Readonly<Record<string, string>> = { [timesyncd]: 'systemd-timesyncd', [chronyd]: 'chrony' };

/** If the spec sets a time source, the hosts have the programs for it or get them from the bundle as OS packages. */
export const time: Check = {
  id: 'time',
  name: { en: 'Time service', zh: '时间服务' },
  needs: { paths: timePaths },
  appliesTo: ({ spec }) => spec.time.source !== 'host',
  run: ({ spec, bundle, nodes, founder }) => {
    if (spec.time.source === 'host') return [];
    const { source } = spec.time;
    return (
      nodes
        .map((n) => ({ n, program: source === 'first-master' && n.name === founder.name ? chronyd : timesyncd }))
        .filter(({ n, program }) => !n.facts.present.includes(program))
        // chronyd asks for the time there
        .filter(
          ({ n, program }) => program !== timesyncd || !n.facts.present.includes(chronyd) || chronyOf(n.facts) === undefined,
        )
        .filter(({ n, program }) => {
          const brought = chosenPackages(bundle, spec.packages, n.facts);
          // Debian has only one of the two on a host, and no package is removed for another
          const replaces = program === chronyd && /^(debian|ubuntu)$/.test(n.facts.os.id) && n.facts.present.includes(timesyncd);
          return replaces || !brought.some(({ name }) => name === packageOf[program]);
        })
        .map(({ n, program }) => refusal(problem('check.time-program', { program, source }, { host: n.name })))
    );
  },
  fix: (_, { time: { source } }) => [
    { what: 'time', from: source, to: 'host', change: (draft) => ({ ...draft, time: { ...draft.time, source: 'host' } }) },
  ],
  byItself: ({ name: host, facts: { skewMs } }, { time: { source } }) =>
    source !== 'host' && Math.abs(skewMs) >= 1000
      ? { what: 'time', host, found: `${(skewMs / 1000).toFixed(1)} s`, to: source }
      : undefined,
};
