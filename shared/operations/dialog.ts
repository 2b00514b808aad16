// What an operation declares for the UI, which tests no operation's name.
import type { Language, Words } from '../model/language.ts';
import type { ProblemCode } from '../problems/problem.ts';

/** The button for an operation, and the title and first sentence of its dialog. */
export interface DialogTexts<Request> {
  readonly offer: string;
  readonly title: (request: Request, formatTime: (at: number) => string) => string;
  readonly lead: (request: Request) => string;
  /** The button that starts it; by default `offer` without its ellipsis. */
  readonly confirm?: (request: Request) => string;
}

/** The keys of a request's booleans. */
type Flag<Request> = Request extends unknown
  ? { [K in keyof Request]-?: boolean extends Request[K] ? K : never }[keyof Request] & string
  : never;

/** A boolean of the request that the dialog can set. The plan is previewed again when it changes. */
export interface DialogField<Name extends string> {
  readonly name: Name;
  readonly label: Words;
  /** The refusals that it overrides. With them it is a button that appears after one of them; without them, a checkbox. */
  readonly overrides?: readonly ProblemCode[];
}

/** The dialog that previews an operation and starts it. */
export interface Dialog<Request> extends Readonly<Record<Language, DialogTexts<Request>>> {
  readonly fields?: readonly DialogField<Flag<Request>>[];
  /** A name must be typed even if no single step is irreversible. */
  readonly isIrreversible?: true;
  /** The nodes whose data is lost. If it is one, its name is typed instead of the cluster's. */
  readonly erasedNodes?: (request: Request) => readonly string[];
  /** The plan can be saved as a change request. */
  readonly offersChangeRequest?: true;
}

/** What the page of a successful run shows. */
export interface RunResult {
  /** The page that it links to. By default the nodes if the run names some, or else the overview. */
  readonly next?: 'overview' | 'hand-over' | 'confirm' | 'node-status' | 'backups' | 'certificates';
  /** The state that it leaves, or what remains to be done. */
  readonly note?: Words;
}

/** How the UI shows the runs of an operation. */
export interface RunDisplay {
  /** For a run without a variant. */
  readonly result?: RunResult;
  /** For the others, by their variants. */
  readonly variantResults?: Readonly<Record<string, RunResult>>;
  /** Its goal is a healthy cluster, so the overview of a healthy one does not report that it failed. */
  readonly restoresHealth?: true;
  /** The first release did not store a run's operation: the titles of the first steps of its runs, or `default` for all others. */
  readonly unnamedRuns?: readonly string[] | 'default';
}
