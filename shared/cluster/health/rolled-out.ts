import { bounded } from '../../problems/unmet.ts';

/** Prints a line for each DaemonSet: its name, its generation, and of its status the generation and the numbers of pods. */
export const daemonSetsQuery = (namespace: string): readonly string[] => {
  const status = ['observedGeneration', 'desiredNumberScheduled', 'updatedNumberScheduled', 'numberAvailable'];
  const fields = ['.metadata.name', '.metadata.generation', ...status.map((name) => `.status.${name}`)];
  const line = fields.map((field) => `{${field}}`).join('{" "}');
  return ['-n', namespace, 'get', 'daemonsets', '-o', `jsonpath={range .items[*]}${line}{"\\n"}{end}`];
};

/**
 * The DaemonSets that do not have an available pod of their latest version on every node yet. Unreadable lines of an answer to
 * `daemonSetsQuery` are ignored; a number that is 0 may be missing.
 */
export const notRolledOut = (answer: string, except: readonly string[] = [], only?: readonly string[]): string[] =>
  bounded(
    [...answer.matchAll(/^([a-z0-9.-]{1,253}) (\d*) (\d*) (\d*) (\d*) (\d*)$/gm)].flatMap(([, name = '', ...numbers]) => {
      const [generation, observed, desired, updated, available] = numbers.map(Number);
      return except.includes(name) ||
        only?.includes(name) === false ||
        (generation === observed && desired === updated && desired === available)
        ? []
        : [name];
    }),
  );
