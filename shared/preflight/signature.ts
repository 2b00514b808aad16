import type { LocalizedText } from '../model/language.ts';
import type { Problem } from '../problems/problem.ts';
import { blocker, type Finding } from './check.ts';

/** The bundle signature check. Only the engine can run it, because the trusted keys are in a file. */
export const signatureCheck: { readonly id: string; readonly name: LocalizedText } = {
  id: 'bundle-signature',
  name: { en: 'Bundle signature', zh: '离线包签名' },
};

/** A bundle without a trusted signature is a blocker that can be accepted. */
export const signatureFinding = (problem: Problem): Finding => ({ check: signatureCheck.id, ...blocker(problem) });
