import type { ImagePart } from '../../../shared/model/bundle.ts';
import { throwAll } from '../../../shared/problems/problem.ts';
import { signatureFindings } from '../bundle/signature/trust.ts';
import { readRegistryLogin } from '../cluster/registry/login.ts';
import { type PushResult, pushImages } from '../cluster/registry/push.ts';
import type { ExternalRegistry } from '../cluster/registry/client.ts';
import { connectTcp } from '../ssh/tcp.ts';
import { type ProgressListener, withBundle } from './bundles.ts';
import type { ClusterAccess } from './session.ts';

export interface PushRequest {
  /** The path of the bundle. */
  readonly bundle: string;
  readonly allowUnsigned: boolean;
  /** Chooses among the bundle's images. */
  readonly select: (images: readonly ImagePart[]) => readonly ImagePart[];
  readonly onProgress: ProgressListener;
}

const connectTimeoutMs = 15_000;

/**
 * Pushes images of a bundle to the spec's external registry; undefined if the spec has none.
 * @throws {ProblemError} `bundle.*`, `secrets.missing`, `check.registry`
 */
export async function pushBundleImages(
  { spec, connectOptions, addToMask }: Pick<ClusterAccess, 'spec' | 'connectOptions' | 'addToMask'>,
  { bundle: path, allowUnsigned, select, onProgress }: PushRequest,
  signal: AbortSignal,
): Promise<{ readonly registry: ExternalRegistry; readonly pushed: PushResult } | undefined> {
  const external = await readRegistryLogin(spec, { secrets: connectOptions.secrets, addToMask });
  if (external === undefined) return undefined;
  const { registry, password } = external;
  return withBundle(path, signal, async (bundle) => {
    // the signature matters here too, because other hosts will run the pushed images
    if (!allowUnsigned) throwAll((await signatureFindings(bundle, false)).map((finding) => finding.problem));
    const pushed = await pushImages(bundle, select(bundle.manifest.parts.filter((part) => part.kind === 'image')), {
      registry,
      login: registry.login && password !== undefined ? { user: registry.login.user, password } : undefined,
      dial: (to, abort) => connectTcp({ name: to.address, ...to }, connectTimeoutMs, abort),
      signal,
      onProgress,
    });
    return { registry, pushed };
  });
}
