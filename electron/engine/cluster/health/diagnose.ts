import { findCauses } from '../../../../shared/causes/recognise.ts';
import { diagnosticLines } from '../../../../shared/causes/diagnostic-lines.ts';
import {
  currentWarnings,
  nodeReasonsQuery,
  podReasonsQuery,
  filterReasons,
  recentLogQuery,
  sinceKubeletStart,
  splitReasons,
  warningsQuery,
} from '../../../../shared/cluster/health/reasons.ts';
import type { Node } from '../../node/node.ts';
import { run } from '../../node/verbs.ts';
import { extractEvidence } from '../../ssh/evidence.ts';
import { quickKubectl } from './kubernetes.ts';
import type { Nodes } from './probe.ts';

/** The maximum number of nodes or pods whose logs are read. */
const MAX_LOGS = 3;
/** How many lines of output are searched, and how many of the last ones are shown. */
const SEARCHED_LINES = 2000;
const SHOWN_LINES = 12;

/** Collects output from the cluster and its hosts that explains a failed health check, as lines for a problem's evidence. */
export type Diagnose = (unmet: readonly string[], signal: AbortSignal) => Promise<readonly string[]>;

const readReasons = (output: string, names: readonly string[]): string[] =>
  filterReasons(extractEvidence(splitReasons(output).join('\n'), SEARCHED_LINES), names);

/** Explains why nodes are not Ready, from their conditions and from known causes in their kubelets' logs. */
export const diagnoseNodes =
  (master: Node, nodes: Nodes): Diagnose =>
  async (unmet, signal) => {
    const [result] = await master.request([run(10, quickKubectl(master.layout, ...nodeReasonsQuery))], signal);
    const conditions = readReasons(result.output, unmet);
    const logs = await Promise.all(
      unmet.slice(0, MAX_LOGS).map(async (name) => {
        // a host that is down cannot be queried; its Node condition already reports that
        const node = nodes.get(name);
        const answers = await node?.request([run(10, recentLogQuery(node.layout.kubeletUnit))], signal).catch(() => undefined);
        const log = extractEvidence(answers?.[0].output ?? '', SEARCHED_LINES);
        const isKubeletReporting = conditions.some((line) => line.startsWith(`${name}: KubeletNotReady`));
        return findCauses(isKubeletReporting ? sinceKubeletStart(log) : log)
          .slice(0, 2)
          .map(({ line }) => line);
      }),
    );
    return [...logs.flat(), ...diagnosticLines(conditions, SHOWN_LINES)];
  };

/** Explains why pods are not Ready, from their waiting reasons, warning events and latest container logs. */
export const diagnosePods =
  (master: Node, namespaces: readonly string[]): Diagnose =>
  async (unmet, signal) => {
    const names = unmet.filter((name) => /^[a-z0-9][a-z0-9.-]*$/.test(name));
    const results = await master.request(
      namespaces
        .flatMap((namespace) => [podReasonsQuery(namespace), warningsQuery(namespace)])
        .map((query) => run(10, quickKubectl(master.layout, ...query))),
      signal,
    );
    const logs = await master.request(
      names
        .slice(0, MAX_LOGS)
        .flatMap((name) =>
          namespaces.flatMap((namespace) =>
            [['--previous'], []].map((flags) =>
              run(
                10,
                quickKubectl(master.layout, '-n', namespace, 'logs', `pod/${name}`, '--all-containers', '--tail=5', ...flags),
              ),
            ),
          ),
        ),
      signal,
    );
    const reasonLines = (index: number) => readReasons(results[index]?.output ?? '', names);
    const reasons = namespaces.flatMap((_, i) => {
      const states = reasonLines(2 * i);
      return [...states, ...currentWarnings(reasonLines(2 * i + 1), states)];
    });
    return [...logs.flatMap(({ output }) => extractEvidence(output, 5)), ...diagnosticLines(reasons, SHOWN_LINES)];
  };
