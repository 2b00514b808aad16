import { z } from 'zod';
import { type Problem, problem } from '../../problems/problem.ts';

/**
 * The phases of a CA rotation. Each is a rolling update that leaves the cluster in this state:
 * - `trust` and `switch-back`: the old CAs sign, and both are trusted.
 * - `switch`: the new CAs sign, and both are trusted.
 * - `drop`: only the new CAs are left. `undo`: only the old ones.
 */
export const rotationPhases = ['trust', 'switch', 'drop', 'switch-back', 'undo'] as const;
export type RotationPhase = (typeof rotationPhases)[number];

/** `extend` is the only phase of a CA extension. */
export type CaPhase = RotationPhase | 'extend';

/** A CA extension or rotation that has begun and not ended. */
export const caChange = z.strictObject({
  /** The latest phase that was started. */
  phase: z.enum([...rotationPhases, 'extend']),
  /** Whether that phase has finished, so that the rotation waits for the operator. */
  isPaused: z.boolean(),
  /** ISO 8601. */
  startedAt: z.string(),
});
export type CaChange = z.infer<typeof caChange>;

const transitions: Readonly<Record<CaPhase, Readonly<Record<'unfinished' | 'paused', readonly CaPhase[]>>>> = {
  extend: { unfinished: ['extend'], paused: [] },
  trust: { unfinished: ['trust', 'undo'], paused: ['switch', 'undo'] },
  switch: { unfinished: ['switch', 'switch-back'], paused: ['drop', 'switch-back'] },
  'switch-back': { unfinished: ['switch-back', 'switch'], paused: ['switch', 'undo'] },
  drop: { unfinished: ['drop'], paused: [] },
  undo: { unfinished: ['undo', 'trust'], paused: [] },
};

/** The phases that may run next, the usual one first. None of them makes a node present a certificate that another refuses. */
export const nextPhases = (change: Pick<CaChange, 'phase' | 'isPaused'> | undefined): readonly CaPhase[] =>
  change === undefined ? ['extend', 'trust'] : transitions[change.phase][change.isPaused ? 'paused' : 'unfinished'];

/** Whether both the old and the new CAs are trusted after a phase. */
export const trustsBoth = (phase: CaPhase): boolean => phase === 'trust' || phase === 'switch' || phase === 'switch-back';

export const unfinishedCaChange = (change: Pick<CaChange, 'phase' | 'isPaused'>): Problem =>
  problem('ca.change-unfinished', {
    phase: change.phase,
    state: change.isPaused ? 'paused' : 'unfinished',
    next: nextPhases(change),
  });
