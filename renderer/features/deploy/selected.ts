import type { Phase } from '../../../shared/plan/phases.ts';

/** The selected cell of the matrix: a host and a phase. */
export interface Selected {
  readonly host: string;
  readonly phase: Phase;
}
