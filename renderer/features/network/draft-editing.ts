import type { Draft } from '../../../shared/spec/draft/draft.ts';
import type { FieldProblems } from '../nodes/field-problems.ts';

/** What a part of the form needs: the draft, a function to change it, and its errors by field. */
export interface DraftEditing {
  readonly draft: Draft;
  readonly edit: (change: (draft: Draft) => Draft) => void;
  readonly wrong: FieldProblems;
}
