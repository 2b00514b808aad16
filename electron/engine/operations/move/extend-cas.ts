import type { MoveRequest } from '../../../../shared/operations/move/request.ts';
import type { ClusterSpec } from '../../../../shared/spec/cluster-spec.ts';
import { hasExpiredCa, withSigner } from '../../cluster/material/ca-generations.ts';
import type { ClusterPki } from '../../secrets/pki/cluster-pki.ts';
import { readCaChange, saveCaChange } from '../../workspace/ca-change.ts';
import { createGenerations } from '../ca-change/issue.ts';
import type { PrepareContext } from '../prepared-run.ts';

/** The extension of the CAs that a move includes. */
export interface CaExtension {
  /** The stored certificates with the extended CAs; undefined if an earlier attempt has stored those. */
  readonly extended: ClusterPki | undefined;
  /** Records the extension around `saveCertificates`. Until it is deleted, every attempt of the move installs the CAs. */
  readonly begin: (saveCertificates: () => Promise<void>) => Promise<void>;
}

/**
 * `certs extend-ca` needs a cluster at its recorded addresses. So a move extends expired CAs itself, and finishes an extension that
 * was interrupted. Undefined if there is nothing to extend, and during a rotation, which has two generations of CAs.
 * @throws {ProblemError} `pki.*`, `ca.not-extendable`
 */
export async function prepareCaExtension(
  stored: ClusterPki,
  spec: ClusterSpec,
  { strategy }: MoveRequest,
  context: PrepareContext,
): Promise<CaExtension | undefined> {
  const { dir } = context.workspace;
  const [change, now] = [await readCaChange(dir), new Date()];
  const isExpired = hasExpiredCa(stored, now);
  if (strategy !== 'all-at-once' || !(change ? change.phase === 'extend' : isExpired)) return undefined;
  const isStored = change?.isIssued === true && !isExpired;
  const generations = isStored ? undefined : await createGenerations(stored, spec, context, 'extend', change !== undefined, now);
  const started = {
    ...({ phase: 'extend', isPaused: false } as const),
    startedAt: change?.startedAt ?? now.toISOString(),
    wasExpired: isExpired || change?.wasExpired === true,
  };
  return {
    extended: generations && withSigner(stored, generations.new),
    begin: async (saveCertificates) => {
      await saveCaChange(dir, { ...started, isIssued: false });
      await saveCertificates();
      await saveCaChange(dir, { ...started, isIssued: true });
    },
  };
}
