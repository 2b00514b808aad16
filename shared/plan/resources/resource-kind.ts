import type { Language, LocalizedText } from '../../model/language.ts';

/** The host-independent part of a resource kind. Observing and reconciling are in electron/engine/resources. */
export interface ResourceKind<R extends { readonly kind: string }> {
  /** The prefix of a resource's name (`file` in `file /etc/hosts`); defaults to `releasedKindName`. Stored in journals. */
  readonly namePrefix?: string;
  /** The rest of a resource's name: `/etc/hosts` in `file /etc/hosts`. */
  readonly subject?: (resource: R) => string;
  /** The localised form of the name's prefix. */
  readonly label: LocalizedText;
  /** Formats the resource for a printed plan, if the name alone is not enough. */
  readonly format?: (resource: R) => string;
  /** Describes a change: `writes files`. The resource names are appended, unless this is a function that includes them. */
  readonly action: Readonly<Record<Language, string | ((names: readonly string[]) => string)>>;
  /** How to undo a change manually; absent if there is nothing to undo. */
  readonly undoHint?: LocalizedText;
  /** Whether it starts or stops a service. Affected services are listed separately. */
  readonly isService?: true;
  /** Whether it only tests something. A test is not a change, and runs again in every run. */
  readonly isTest?: true;
  /** Chinese translations of the terms in its diffs, in addition to those in translate.ts. */
  readonly chineseTerms?: Readonly<Record<string, string>>;
  /** The names of the values that are filled into a resource's content at run time. The runbook's script requires them. */
  readonly deferredValues?: (resource: R) => readonly string[];
  /** The commands that apply it in the runbook's script. They can use the functions in shared/reports/runbook/script-prelude.ts. */
  readonly shell: (resource: R) => string;
}
