import { causesIn } from '../../../../shared/causes/recognise.ts';
import { diagnosticLines } from '../../../../shared/causes/diagnostic-lines.ts';
import {
  currentWarnings,
  nodeReasonsQuery,
  podReasonsQuery,
  reasonsOf,
  sinceKubeletStart,
  warningsQuery,
} from '../../../../shared/cluster/health/reasons.ts';
import type { Node } from '../../node/node.ts';
import { run } from '../../node/verbs.ts';
import { evidenceOf } from '../../ssh/evidence.ts';
import { quickKubectl } from './kubernetes.ts';
import type { Nodes } from './probe.ts';

/** The maximum number of nodes whose logs are read. */
const ASKED = 3;
/** How many lines of the answers are searched, and how many of the last ones are shown. */
const LOOKED_AT = 2000;
const SHOWN = 12;

/** Collects the reasons why a test fails, in the words of the cluster and its hosts: lines for a problem's evidence. */
export type Diagnose = (unmet: readonly string[], signal: AbortSignal) => Promise<readonly string[]>;

/** Why nodes are not Ready: their conditions, and known causes in the logs of their kubelets. */
export const diagnoseNodes =
  (master: Node, nodes: Nodes): Diagnose =>
  async (unmet, signal) => {
    const [said] = await master.ask([run(10, quickKubectl(master.layout, ...nodeReasonsQuery))], signal);
    const conditions = reasonsOf(evidenceOf(said.output, LOOKED_AT), unmet);
    const journal = ({ layout }: Node): string[] => [
      'journalctl',
      '--unit',
      layout.kubeletUnit,
      '--since',
      '-10min',
      '--lines',
      '200',
      '--no-pager',
      '--output',
      'cat',
    ];
    const logs = await Promise.all(
      unmet.slice(0, ASKED).map(async (name) => {
        // a host that is off cannot be asked; the cluster's own answer says that it is off
        const node = nodes.get(name);
        const answers = await node?.ask([run(10, journal(node))], signal).catch(() => undefined);
        const log = evidenceOf(answers?.[0].output ?? '', LOOKED_AT);
        const reports = conditions.some((line) => line.startsWith(`${name}: KubeletNotReady`));
        return causesIn(reports ? sinceKubeletStart(log) : log)
          .slice(0, 2)
          .map(({ line }) => line);
      }),
    );
    return [...logs.flat(), ...diagnosticLines(conditions, SHOWN)];
  };

/** Why pods are not Ready: what they wait for, the warnings of the cluster, and the last output of their containers. */
export const diagnosePods =
  (master: Node, namespaces: readonly string[]): Diagnose =>
  async (unmet, signal) => {
    const names = unmet.filter((name) => /^[a-z0-9][a-z0-9.-]*$/.test(name));
    const said = await master.ask(
      namespaces
        .flatMap((namespace) => [podReasonsQuery(namespace), warningsQuery(namespace)])
        .map((query) => run(10, quickKubectl(master.layout, ...query))),
      signal,
    );
    const printed = await master.ask(
      names
        .slice(0, ASKED)
        .flatMap((name) =>
          namespaces.flatMap((namespace) =>
            [['--previous'], []].map((of) =>
              run(10, quickKubectl(master.layout, '-n', namespace, 'logs', `pod/${name}`, '--all-containers', '--tail=5', ...of)),
            ),
          ),
        ),
      signal,
    );
    const linesOf = (at: number) => reasonsOf(evidenceOf(said[at]?.output ?? '', LOOKED_AT), names);
    const reasons = namespaces.flatMap((_, i) => {
      const states = linesOf(2 * i);
      return [...states, ...currentWarnings(linesOf(2 * i + 1), states)];
    });
    return [...printed.flatMap(({ output }) => evidenceOf(output, 5)), ...diagnosticLines(reasons, SHOWN)];
  };
