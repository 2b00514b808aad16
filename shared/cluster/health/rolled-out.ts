import { truncateReasons } from '../../problems/unmet.ts';

/** Prints one line for each DaemonSet: its name, generation, observed generation and pod counts. */
export const daemonSetsQuery = (namespace: string): readonly string[] => {
  const status = ['observedGeneration', 'desiredNumberScheduled', 'updatedNumberScheduled', 'numberAvailable'];
  const fields = ['.metadata.name', '.metadata.generation', ...status.map((name) => `.status.${name}`)];
  const line = fields.map((field) => `{${field}}`).join('{" "}');
  return ['-n', namespace, 'get', 'daemonsets', '-o', `jsonpath={range .items[*]}${line}{"\\n"}{end}`];
};

/**
 * The DaemonSets in the output of `daemonSetsQuery` that do not yet have an available, up-to-date pod on every node. Unreadable
 * lines are ignored; a count of 0 may be omitted.
 */
export const findIncompleteRollouts = (output: string, except: readonly string[] = [], only?: readonly string[]): string[] =>
  truncateReasons(
    [...output.matchAll(/^([a-z0-9.-]{1,253}) (\d*) (\d*) (\d*) (\d*) (\d*)$/gm)].flatMap(([, name = '', ...numbers]) => {
      const [generation, observed, desired, updated, available] = numbers.map(Number);
      return except.includes(name) ||
        only?.includes(name) === false ||
        (generation === observed && desired === updated && desired === available)
        ? []
        : [name];
    }),
  );
