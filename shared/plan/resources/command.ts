import { commandLine, quoted } from '../../model/text/shell-words.ts';
import { file, type FileResource } from './file.ts';
import type { ResourceKind } from './resource-kind.ts';
import { valuesIn } from './script.ts';

/**
 * A supervised command: it survives the connection, and only one with this `unit` runs on a host at a time.
 * `done` is read-only; its work is there already when that exits 0 and prints a line that is `donePrints` (if given).
 * Where an earlier attempt of it was cut off, the first of `again` that fits is run instead of `argv`. `inputs` are put in place before it runs and
 * removed when it has succeeded; a command whose work is done needs none of them. Where it fails, `tells` are read-only commands whose
 * output says why: what it waited for speaks elsewhere. One that is `irreversible` and ended in success is not run again, however long its
 * work does not show. It is run again where one of the files in `watch` changes, if `done` then says that there is something to do.
 * `passing` tells a failure that passes by itself.
 */
export interface CommandResource {
  readonly kind: 'command';
  readonly unit: string;
  readonly argv: readonly string[];
  readonly again?: readonly ResumeCommand[];
  readonly done: readonly string[];
  readonly donePrints?: string;
  readonly watch?: readonly string[];
  readonly guard?: Guard;
  readonly inputs?: readonly FileResource[];
  readonly tells?: readonly (readonly string[])[];
  readonly passing?: TransientFailure;
  readonly timeoutSeconds: number;
  readonly undo: 'irreversible' | 'none-needed';
}

/** If the output of a failed attempt has this text, the command is run again after a pause, at most so many `times`. */
export interface TransientFailure {
  readonly text: string;
  readonly times: number;
  readonly pauseSeconds: number;
}

/**
 * What is asked on the host in the request that starts a command: it is not started where `absent` is there or, on the first attempt, where
 * the read-only `silent` prints anything or fails.
 */
export interface Guard {
  readonly absent: string;
  readonly silent?: readonly string[];
}

/**
 * How a command goes on after an attempt that was cut off: fits where the read-only `when` exits 0, or always without one. If the entry
 * without a condition fails and another one fits by then, the command is run once more.
 */
export interface ResumeCommand {
  readonly when?: readonly string[];
  readonly argv: readonly string[];
}

export const command: ResourceKind<CommandResource> = {
  about: ({ unit }) => unit,
  words: { en: 'command', zh: '命令' },
  line: ({ argv }) => `command ${JSON.stringify(argv)}`,
  does: { en: 'runs commands', zh: '执行命令' },
  chinese: { done: '已完成', 'left over': '残留' },
  values: ({ inputs = [] }) => inputs.flatMap(({ content }) => valuesIn(content)),
  shell: ({ argv, done, donePrints, inputs = [] }) => {
    const check =
      donePrints === undefined
        ? `${commandLine(done)} >/dev/null 2>&1`
        : `${commandLine(done)} 2>/dev/null | grep -qxF ${quoted(donePrints)}`;
    const before = inputs.map(file.shell);
    const after = inputs.map(({ path }) => `rm -f ${quoted(path)}`);
    return [`if ${check}; then`, 'already', 'else', ...before, commandLine(argv), ...after, 'fi'].join('\n');
  },
};
