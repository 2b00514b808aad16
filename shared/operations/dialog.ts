// What an operation declares for the UI, so that the UI never branches on an operation's name.
import type { Language, LocalizedText } from '../model/language.ts';
import type { ProblemCode } from '../problems/problem.ts';

/** The button for an operation, and the title and first sentence of its dialog. */
export interface DialogTexts<Request> {
  readonly buttonLabel: string;
  readonly title: (request: Request, formatTime: (at: number) => string) => string;
  readonly description: (request: Request) => string;
  /** The label of the confirm button; by default `buttonLabel` without its ellipsis. */
  readonly confirm?: (request: Request) => string;
}

/** The keys of a request. */
type FieldName<Request> = Request extends unknown ? keyof Request & string : never;

/** A field of the request that the dialog can set. The plan is previewed again when it changes. */
export interface DialogField<Name extends string> {
  readonly name: Name;
  /** A positive integer, a list of Services, a shell command, or a bundle's path; by default a boolean. */
  readonly kind?: 'count' | 'services' | 'command' | 'bundle';
  readonly label: LocalizedText;
  readonly hint?: LocalizedText;
  /** The problems that this field overrides. If set, the field is a button shown after one of them; otherwise a checkbox. */
  readonly overrides?: readonly ProblemCode[];
}

/** A checkbox that switches a dialog between two operations, by their names. Their requests have the same fields. */
export interface OperationSwitch {
  readonly label: LocalizedText;
  readonly unchecked: string;
  readonly checked: string;
}

/** The dialog that previews an operation and starts it. */
export interface Dialog<Request> extends Readonly<Record<Language, DialogTexts<Request>>> {
  readonly fields?: readonly DialogField<FieldName<Request>>[];
  readonly operationSwitch?: OperationSwitch;
  /** Warnings that only add detail to the impact, such as lists of paths. They are shown collapsed. */
  readonly foldedWarnings?: readonly ProblemCode[];
  /** The plan can be exported as a change request document, for approval. */
  readonly offersChangeRequest?: true;
}

/** What the page of a successful run shows. */
export interface RunResult {
  /** The page to link to. By default the nodes page if the run names nodes, or else the overview. */
  readonly next?: 'overview' | 'hand-over' | 'confirm' | 'node-status' | 'backups' | 'certificates';
  /** A note on the resulting state, or on what remains to be done. */
  readonly note?: LocalizedText;
}

/** How the UI shows the runs of an operation. */
export interface RunDisplay {
  /** For a run without a variant (a special case of the operation, such as `replace` for a node removal). */
  readonly result?: RunResult;
  /** For runs with a variant, keyed by the variant. */
  readonly variantResults?: Readonly<Record<string, RunResult>>;
  /** The operation's goal is a healthy cluster, so the overview hides its failure once the cluster is healthy. */
  readonly restoresHealth?: true;
  /**
   * Identifies runs of the first release, which stored no operation name: by the title of the first step, or `default` for all
   * other runs.
   */
  readonly unnamedRuns?: readonly string[] | 'default';
}
