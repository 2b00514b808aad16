/** Prints one line for each node: its name, and the kubelet's reason why it is Ready or not. */
export const nodeReasonsQuery = [
  'get',
  'nodes',
  '-o',
  'jsonpath={range .items[*]}{.metadata.name}{": "}{range .status.conditions[?(@.type=="Ready")]}{.reason}{": "}{.message}{end}{"\\n"}{end}',
];

/** Prints one line for each pod: its name, why it is not scheduled, and what its containers wait for. */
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
    '{"\\n"}{end}',
];

/** Prints one line for each warning: its object, its reason and its message. */
export const warningsQuery = (namespace: string) => [
  '-n',
  namespace,
  'get',
  'events',
  '--field-selector=type=Warning',
  '-o',
  'jsonpath={range .items[*]}{.involvedObject.name}{": "}{.reason}{": "}{.message}{"\\n"}{end}',
];

/** The lines about the named nodes or pods that contain a reason, without duplicates. */
export const reasonsOf = (lines: readonly string[], names: readonly string[]): string[] => {
  const wanted = new Set(names);
  return [...new Set(lines.map((line) => line.trim()))].filter((line) => {
    const at = line.indexOf(': ');
    return at > 0 && wanted.has(line.slice(0, at)) && /\w/.test(line.slice(at + 2));
  });
};

/** Reasons of warnings about a pod whose containers are not created yet. */
const whileCreating = ['FailedCreatePodSandBox', 'NetworkNotReady', 'FailedMount', 'FailedAttachVolume'];

/**
 * The warnings that agree with the present state of their pods. Events are kept for an hour, long after their cause has gone.
 * @param states lines of an answer to `podReasonsQuery`; they also say why a pod is not scheduled now
 */
export function currentWarnings(warnings: readonly string[], states: readonly string[]): string[] {
  return warnings.filter((line) => {
    const [pod = '', reason = ''] = line.split(': ');
    const state = states.find((one) => one.startsWith(`${pod}: `)) ?? '';
    if (reason === 'FailedScheduling' || reason === 'NodeNotReady') return false;
    if (whileCreating.includes(reason)) return /\b(ContainerCreating|PodInitializing)\b/.test(state);
    // a probe fails while the container runs; all else is about one that waits
    return reason === 'Unhealthy' || state !== '';
  });
}

/** The log of a kubelet that reports to the API, without what was logged before its present start. */
export const sinceKubeletStart = (log: readonly string[]): readonly string[] =>
  log.slice(log.findLastIndex((line) => line.includes('"Started kubelet"')) + 1);
