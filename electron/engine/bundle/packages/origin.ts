import { ProblemError } from '../../../../shared/problems/problem.ts';
import { type Client, redactUrl } from '../fetch/client.ts';
import { type Mirror, resolveMirrorUrl } from '../fetch/mirrors.ts';
import { untrustedRepositoryError } from './signature.ts';

/** The source of a repository: the network or an ISO image. */
export interface Origin {
  /** The address that its paths are relative to; the bundle records it as the source of packages. */
  readonly base: string;
  readonly url: (path: string) => URL;
  readonly client: Client;
  /** Whether it is on this machine, so that nothing has to be downloaded. */
  readonly isLocal: boolean;
  /** Whether the whole source was verified with a checksum from the user, so that its metadata need not be signed. */
  readonly isChecksumVerified: boolean;
  /** Whether a path exists; for the network this is only known after a request. */
  readonly has: (path: string) => Promise<boolean>;
  /**
   * The error to throw if neither a signature nor a checksum authenticates the source.
   * @param missingSignature the path of the signature file
   */
  readonly unverifiedError: (missingSignature: string) => ProblemError;
}

/** A repository on the network, possibly through a mirror. */
export function webOrigin(base: string, client: Client, mirrors: readonly Mirror[]): Origin {
  const url = (path: string) => resolveMirrorUrl(`${base}/${path}`, mirrors);
  return {
    base,
    url,
    client,
    isLocal: false,
    isChecksumVerified: false,
    has: async (path) => {
      try {
        await client.document(url(path));
        return true;
      } catch (error) {
        if (error instanceof ProblemError && [403, 404].includes(Number(error.problems[0].params['status']))) return false;
        throw error;
      }
    },
    unverifiedError: (missingSignature) => untrustedRepositoryError(redactUrl(url(missingSignature)), 'no signature'),
  };
}
