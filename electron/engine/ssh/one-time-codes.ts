import { type Problem, problem, ProblemError } from '../../../shared/problems/problem.ts';
import { raceAbort } from './abort.ts';
import type { Ask } from './ssh-authentication.ts';

/** How long typed answers are reused, in milliseconds. */
const reuseMs = 60_000;

/** The user's answers in one login, keyed by prompt. */
type Answers = Map<string, readonly string[]>;

const firstProblem = (error: unknown): Problem | undefined => (error instanceof ProblemError ? error.problems[0] : undefined);
/** Whether the login was rejected; `cut-off` means that the host disconnected after it received the credential. */
const isRefusal = (error: unknown) => ['ssh.login-refused', 'ssh.login-cut-off'].includes(firstProblem(error)?.code ?? '');

/**
 * Coordinates the logins of one account to a bastion that needs a connection per host. If the bastion prompts for a code, logins
 * run one at a time and reuse the typed code while it is accepted. If a reused code is refused, the user is prompted again; if a
 * freshly typed code is refused, no further login is attempted, so that the account is not locked.
 */
export class OneTimeCodes {
  #queue: Promise<unknown> = Promise.resolve();
  #policy: 'unknown' | 'no-codes' | 'reusable' | 'single-use' = 'unknown';
  #cached: { readonly answers: Answers; readonly at: number } | undefined;
  /** The host whose login failed with a freshly typed code. */
  #refusedBy: string | undefined;
  #unreachable: Problem | undefined;

  /** @param account the user name on the bastion */
  constructor(readonly account: string) {}

  /** @throws {ProblemError} `ssh.credential-refused` after a wrong code for another host, and the errors of `attempt` */
  async logIn<T>(host: string, ask: Ask, attempt: (ask: Ask) => Promise<T>, signal: AbortSignal): Promise<T> {
    const [previous, unreachable] = [this.#queue, this.#unreachable];
    let done = () => {};
    const finished = new Promise<void>((resolve) => (done = resolve));
    this.#queue = previous.then(() => finished);
    try {
      await raceAbort(previous, signal);
      // an earlier login found the bastion unreachable: do not wait for the same timeout again
      if (this.#unreachable && this.#unreachable !== unreachable) throw new ProblemError({ ...this.#unreachable, host });
      if (this.#policy === 'no-codes') done();
      return await this.#tryLogin(host, ask, attempt);
    } finally {
      done();
    }
  }

  async #tryLogin<T>(host: string, ask: Ask, attempt: (ask: Ask) => Promise<T>): Promise<T> {
    if (this.#refusedBy !== undefined) {
      const params = { user: this.account, secret: 'keyboard-interactive', refusedBy: this.#refusedBy };
      throw new ProblemError(problem('ssh.credential-refused', params, { host }));
    }
    const cached =
      this.#policy !== 'single-use' && this.#cached && Date.now() - this.#cached.at < reuseMs ? this.#cached.answers : undefined;
    const typed: Answers = new Map();
    const reused = new Set<string>();
    try {
      const result = await attempt(async (question, signal) => {
        const key = JSON.stringify(question.prompts);
        // some bastions refuse a code by prompting again
        if (reused.has(key)) this.#dropCachedCode();
        const reusable = reused.has(key) ? undefined : cached?.get(key);
        const answers = reusable ?? (await ask(question, signal));
        if (reusable) reused.add(key);
        else typed.set(key, answers);
        return [...answers];
      });
      if (typed.size > 0) this.#cached = { answers: typed, at: Date.now() };
      else this.#policy = reused.size > 0 ? 'reusable' : 'no-codes';
      return result;
    } catch (error) {
      const failure = firstProblem(error);
      if (failure?.code === 'ssh.unreachable' && failure.params['reason'] !== 'closed') this.#unreachable = failure;
      if (isRefusal(error) && typed.size > 0) this.#refusedBy = host;
      if (!isRefusal(error) || typed.size > 0 || reused.size === 0) throw error;
      this.#dropCachedCode();
      return await this.#tryLogin(host, ask, attempt);
    }
  }

  /** Drops a code that is no longer accepted. If the bastion never accepted one twice, codes are not reused again. */
  #dropCachedCode(): void {
    this.#cached = undefined;
    if (this.#policy !== 'reusable') this.#policy = 'single-use';
  }
}
