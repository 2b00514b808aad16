import type { Authentication, Become } from '../../../shared/spec/cluster-spec.ts';
import { problem, ProblemError } from '../../../shared/problems/problem.ts';
import { raceAbort } from './abort.ts';

/** Identifies a credential: the same credential has the same `use`, `user`, `kind` and `secret`. */
export interface Credential {
  /** Logging in to hosts, logging in to a bastion, or becoming root. */
  readonly use: 'login' | 'bastion' | 'become';
  readonly user: string;
  readonly kind: Authentication['kind'] | Become['kind'];
  /** The name of the secret; empty if there is none (an agent, a typed code). */
  readonly secret: string;
}

/** Whether hosts count failed attempts and lock the account (pam_faillock): for passwords and codes, but not for keys. */
const locksAccounts: Readonly<Record<Credential['kind'], boolean>> = {
  password: true,
  'keyboard-interactive': true,
  sudo: true,
  su: true,
  key: false,
  agent: false,
  none: false,
};

export type Outcome =
  | 'accepted'
  | 'refused'
  /** The host did not prompt for the credential, so other hosts may not need it either. */
  | 'not-prompted'
  /** The host neither accepted nor refused it: unreachable, or aborted. */
  | 'inconclusive';

/** Permission to try a credential on one host. It expires with the first call of `settle`. */
export interface Attempt {
  /** Whether this attempt had to wait for others. */
  readonly waited: boolean;
  /** Set if another host did not prompt for the credential. Trying without it never counts as a failed attempt. */
  readonly tryWithoutCredential: boolean;
  readonly settle: (outcome: Outcome) => void;
}

/**
 * Protects accounts from being locked: a credential is first tried on one host while the others wait. If it is accepted they
 * continue together; if it is refused it is never tried again. All hosts of a run share one gate, which also covers several
 * attempts on one host. Keys and agents lock no account, so every host tries them at once, and one without the public key does
 * not stop the others.
 */
export class CredentialGate {
  readonly #limiters = new Map<string, AttemptLimiter>();

  /**
   * Waits for permission to try the credential.
   * @param isRequired the host was tried without the credential and prompted for it
   * @throws {ProblemError} `ssh.credential-refused`, naming the host that refused it; the signal's reason if it was aborted
   */
  async enter(credential: Credential, host: string, signal: AbortSignal, isRequired = false): Promise<Attempt> {
    const { use, user, kind, secret } = credential;
    signal.throwIfAborted();
    if (!locksAccounts[kind]) return { waited: false, tryWithoutCredential: false, settle: () => undefined };
    const refused = (refusedBy: string) =>
      new ProblemError(problem('ssh.credential-refused', { user, secret: secret || kind, refusedBy }, { host }));
    const allHosts = this.#limiterFor([use, user, kind, secret]);
    const thisHost = this.#limiterFor([use, user, kind, secret, host]);
    const allHostsAttempt = await allHosts.enter(host, signal, refused, isRequired);
    if (allHostsAttempt.tryWithoutCredential) return allHostsAttempt;
    try {
      const thisHostAttempt = await thisHost.enter(host, signal, refused, true);
      return {
        waited: allHostsAttempt.waited || thisHostAttempt.waited,
        tryWithoutCredential: false,
        settle: (outcome) => {
          thisHostAttempt.settle(outcome);
          allHostsAttempt.settle(outcome);
        },
      };
    } catch (error) {
      allHostsAttempt.settle('inconclusive');
      throw error;
    }
  }

  #limiterFor(key: readonly string[]): AttemptLimiter {
    const name = JSON.stringify(key);
    const limiter = this.#limiters.get(name) ?? new AttemptLimiter();
    this.#limiters.set(name, limiter);
    return limiter;
  }
}

/** Allows one attempt at a time until one is accepted or refused. */
class AttemptLimiter {
  #state: 'closed' | 'not-prompted' | 'open' | { readonly refusedBy: string } = 'closed';
  #currentAttempt: Promise<void> | undefined;

  async enter(host: string, signal: AbortSignal, refused: (by: string) => Error, isRequired: boolean): Promise<Attempt> {
    let waited = false;
    for (;;) {
      signal.throwIfAborted();
      if (typeof this.#state === 'object') throw refused(this.#state.refusedBy);
      const tryWithout = this.#state === 'not-prompted' && !isRequired;
      if (this.#state === 'open' || tryWithout) return { waited, tryWithoutCredential: tryWithout, settle: () => undefined };
      if (this.#currentAttempt === undefined) return { waited, tryWithoutCredential: tryWithout, settle: this.#begin(host) };
      waited = true;
      await raceAbort(this.#currentAttempt, signal);
    }
  }

  #begin(host: string): Attempt['settle'] {
    let done = () => {};
    this.#currentAttempt = new Promise((resolve) => (done = resolve));
    let settled = false;
    return (outcome) => {
      if (settled) return;
      settled = true;
      if (outcome === 'accepted') this.#state = 'open';
      if (outcome === 'not-prompted') this.#state = 'not-prompted';
      if (outcome === 'refused') this.#state = { refusedBy: host };
      this.#currentAttempt = undefined;
      done();
    };
  }
}
