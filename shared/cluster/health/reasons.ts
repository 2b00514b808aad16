/** With both `--since` and `--lines`, journalctl 252 prints the oldest lines of that time, not the newest. */
const recentLogScript = 'journalctl --unit "$0" --since -10min --no-pager --output cat | tail -n 200';

/** The command that prints the newest lines that a unit has logged in the last ten minutes. */
export const recentLogQuery = (unit: string): string[] => ['sh', '-c', recentLogScript, unit];

/** kubectl arguments that print one row for each node: its name, and the kubelet's reason why it is Ready or not. */
export const nodeReasonsQuery = [
  'get',
  'nodes',
  '-o',
  'jsonpath={range .items[*]}{.metadata.name}{": "}{range .status.conditions[?(@.type=="Ready")]}{.reason}{": "}{.message}{end}{"\\t\\n"}{end}',
];

/** kubectl arguments that print one row for each pod: its name, why it is not scheduled, and what its containers wait for. */
export const podReasonsQuery = (namespace: string) => [
  '-n',
  namespace,
  'get',
  'pods',
  '-o',
  'jsonpath={range .items[*]}{.metadata.name}{": "}{.status.message}{range .status.conditions[?(@.type=="PodScheduled")]}{.message}{end}' +
    ['initContainerStatuses', 'containerStatuses']
      .map((statuses) => `{range .status.${statuses}[*]}{" "}{.state.waiting.reason}{" "}{.state.waiting.message}{end}`)
      .join('') +
    '{"\\t\\n"}{end}',
];

/** kubectl arguments that print one row for each Warning event: its object, its reason and its message. */
export const warningsQuery = (namespace: string) => [
  '-n',
  namespace,
  'get',
  'events',
  '--field-selector=type=Warning',
  '-o',
  'jsonpath={range .items[*]}{.involvedObject.name}{": "}{.reason}{": "}{.message}{"\\t\\n"}{end}',
];

/** Splits the output of these queries into lines. Further lines of a message begin like its first: with its object and reason. */
export const splitReasons = (output: string): string[] =>
  output.split('\t\n').flatMap((row) => {
    const [first = '', ...further] = row.split('\n');
    const head = /^\S+: (\w+: )?/.exec(first)?.[0] ?? '';
    return [first, ...further.filter((line) => line.trim() !== '').map((line) => `${head}${line.trim()}`)];
  });

/** The lines about the named nodes or pods that contain a reason, without duplicates. */
export const filterReasons = (lines: readonly string[], names: readonly string[]): string[] => {
  const wanted = new Set(names);
  return [...new Set(lines.map((line) => line.trim()))].filter((line) => {
    const at = line.indexOf(': ');
    return at > 0 && wanted.has(line.slice(0, at)) && /\w/.test(line.slice(at + 2));
  });
};

/** The reasons of Warning events for a pod whose containers are not created yet. */
const whileCreating = ['FailedCreatePodSandBox', 'NetworkNotReady', 'FailedMount', 'FailedAttachVolume'];

/**
 * The Warning events that match the current state of their pods. Events last an hour, long after their cause is gone.
 * @param states the output lines of `podReasonsQuery`; they also say why a pod is unscheduled now
 */
export function currentWarnings(warnings: readonly string[], states: readonly string[]): string[] {
  return warnings.filter((line) => {
    const [pod = '', reason = ''] = line.split(': ');
    const state = states.find((one) => one.startsWith(`${pod}: `)) ?? '';
    if (reason === 'FailedScheduling' || reason === 'NodeNotReady') return false;
    if (whileCreating.includes(reason)) return /\b(ContainerCreating|PodInitializing)\b/.test(state);
    // probes fail on running containers; all other warnings concern waiting ones
    return reason === 'Unhealthy' || state !== '';
  });
}

/** The lines that a running kubelet has logged since its latest start. */
export const sinceKubeletStart = (log: readonly string[]): readonly string[] =>
  log.slice(log.findLastIndex((line) => line.includes('"Started kubelet"')) + 1);
