import type { ProofResource } from '../../../shared/plan/resources/proof.ts';
import type { ProvingKind } from './kind.ts';

export const proof: ProvingKind<ProofResource> = {
  wants: () => ({}),
  differences: () => [{ aspect: 'proof', found: 'not proven in this run', wanted: 'proven' }],
  prove: (resource, context) => context.prove(resource, context),
};
