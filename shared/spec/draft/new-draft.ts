import { backup } from '../cluster-spec.ts';
import { formField } from '../form-fields.ts';
import { renewalObstacles } from '../rules.ts';
import { type Draft, emptyDraft } from './draft.ts';
import { isChecked, withChecked } from './form-values.ts';
import { readDraftHardening } from './hardening.ts';
import { normalizeInput } from './normalize.ts';

const autoRenew = formField('certificates.autoRenew');

/**
 * Creates the draft (the wizard's form values) of a new cluster, with backups and automatic certificate renewal enabled. These
 * are not defaults of the spec, because that would change existing clusters.
 */
export const newDraft = (name: string, purpose?: Draft['purpose']): Draft => ({
  ...withChecked(emptyDraft(name, purpose), autoRenew, true),
  backup: { interval: backup.parse({}).interval, retention: '' },
});

/** Turns automatic renewal off where another choice rules it out, so that this default never causes a validation error. */
export function withoutImpossibleRenewal(draft: Draft): Draft {
  const leafValidityDays = Number.parseInt(normalizeInput(draft.certificates?.leaves ?? ''), 10);
  const obstacles = renewalObstacles(normalizeInput(draft.kubernetes), readDraftHardening(draft), leafValidityDays);
  return obstacles.length > 0 && isChecked(draft, autoRenew) ? withChecked(draft, autoRenew, false) : draft;
}
