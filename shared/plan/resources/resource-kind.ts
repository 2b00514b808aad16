import type { Language, Words } from '../../model/language.ts';

/** The part of a kind of resource that needs no host. The other part is in electron/engine/resources. */
export interface ResourceKind<R extends { readonly kind: string }> {
  /** The first word of its resources' names, if it is not the name of the kind. Journals contain it, so it never changes. */
  readonly called?: string;
  /** The rest of a resource's name: `/etc/hosts` in `file /etc/hosts`. */
  readonly about?: (resource: R) => string;
  /** The translation of the first word. */
  readonly words: Words;
  /** The resource in a printed plan, if that should say more than the name. */
  readonly line?: (resource: R) => string;
  /** What a change does: `writes files`. The names of the resources follow, unless it is a function that includes them. */
  readonly does: Readonly<Record<Language, string | ((things: readonly string[]) => string)>>;
  /** How a person can undo a change; absent if there is nothing to undo. */
  readonly undone?: Words;
  /** Whether it starts or stops a service. Affected services are listed separately. */
  readonly isService?: true;
  /** Whether it only tests something. A test is not a change, and runs again in every run. */
  readonly isTest?: true;
  /** Chinese words for its differences, in addition to those in words.ts. */
  readonly chinese?: Readonly<Record<string, string>>;
  /** The names of the deferred values in its documents. The runbook's script asks for them first. */
  readonly values?: (resource: R) => readonly string[];
  /** The commands that apply it in the runbook's script. They can use the functions in shared/reports/runbook/script-prelude.ts. */
  readonly shell: (resource: R) => string;
}
