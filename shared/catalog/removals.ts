import { z } from 'zod';
import data from './removals.json' with { type: 'json' };

const names = z.array(z.string().regex(/^[A-Z][A-Za-z0-9]*$/));
const flags = z.array(z.string().regex(/^[a-z][a-z0-9-]*$/));

/** What the minor version before knew and this one does not. It may lack entries: the generator leaves out what is doubtful. */
export const removal = z.strictObject({
  minor: z.int().min(31),
  /** Feature gates of the control plane, the kubelet and kube-proxy, which share one list. */
  gates: names,
  /** Feature gates that from this minor version on accept only one value, by that value. */
  lockedGates: z.strictObject({ true: names, false: names }),
  /** kubeadm has a list of its own. */
  kubeadmGates: names,
  admissionPlugins: names,
  flags: z.strictObject({ 'kube-apiserver': flags, 'kube-controller-manager': flags, 'kube-scheduler': flags, kubelet: flags }),
});
export type Removal = z.infer<typeof removal>;
export type Program = keyof Removal['flags'];

/** In the order of the minor versions; `build/removals.ts` writes them. */
export const removals: readonly Removal[] = z.array(removal).parse(data);
