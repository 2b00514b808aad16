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
export type CaChange = z.infer<typeof caChangeStatus>;

/** A CA change, and what a workspace can do about it. */
export const caChangeStatus = caChange.extend({
  /** The generations of CAs that cannot sign, because neither this workspace nor a master has all their keys. */
  lostKeys: z.array(z.enum(['old', 'new'])).optional(),
});

const transitions: Readonly<Record<CaPhase, Readonly<Record<'unfinished' | 'paused', readonly CaPhase[]>>>> = {
  extend: { unfinished: ['extend'], paused: [] },
  trust: { unfinished: ['trust', 'undo'], paused: ['switch', 'undo'] },
  switch: { unfinished: ['switch', 'switch-back'], paused: ['drop', 'switch-back'] },
  'switch-back': { unfinished: ['switch-back', 'switch'], paused: ['switch', 'undo'] },
  drop: { unfinished: ['drop'], paused: [] },
  undo: { unfinished: ['undo', 'trust'], paused: [] },
};

/** The phases that may run next, the usual one first. None of them makes a node present a certificate that another refuses. */
export function nextPhases(change: Omit<CaChange, 'startedAt'> | undefined): readonly CaPhase[] {
  if (change === undefined) return ['extend', 'trust'];
  const { phase, isPaused, lostKeys = [] } = change;
  const next = transitions[phase][isPaused ? 'paused' : 'unfinished']
    .filter((one) => signsWithNewCa(one) || one === 'trust' || !lostKeys.includes('old'))
    // `trust` replaces the new keys that are lost
    .map((one) => (signsWithNewCa(one) && lostKeys.includes('new') ? 'trust' : one));
  return [...new Set(next)];
}

/** Whether the new CAs sign the nodes' certificates in a phase. */
export const signsWithNewCa = (phase: CaPhase): boolean => phase === 'extend' || phase === 'switch' || phase === 'drop';

/** Whether a phase gives pods a CA or a token that they need. The last phase only takes CAs away, which is not worth an outage. */
export const restartsAddOns = (phase: CaPhase): boolean => phase !== 'drop' && phase !== 'undo';

/** Whether both the old and the new CAs are trusted after a phase. */
export const trustsBoth = (phase: CaPhase): boolean => phase === 'trust' || phase === 'switch' || phase === 'switch-back';

export const unfinishedCaChange = (change: Omit<CaChange, 'startedAt'>): Problem =>
  problem('ca.change-unfinished', {
    phase: change.phase,
    state: change.isPaused ? 'paused' : 'unfinished',
    next: nextPhases(change),
  });
