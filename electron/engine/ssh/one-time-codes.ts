import { type Problem, problem, ProblemError } from '../../../shared/problems/problem.ts';
import { orAborted } from './abort.ts';
import type { Ask } from './ssh-authentication.ts';

/** How long typed answers are given again, in milliseconds. */
const fresh = 60_000;

/** What a person answered in one login, by the prompts. */
type Answers = Map<string, readonly string[]>;

const problemIn = (error: unknown): Problem | undefined => (error instanceof ProblemError ? error.problems[0] : undefined);
const isRefusal = (error: unknown) => ['ssh.login-refused', 'ssh.login-cut-off'].includes(problemIn(error)?.code ?? '');

/**
 * The logins of one account to a bastion that needs a connection for each host. If it asks for a code they take turns, and a typed code is given
 * for as long as the bastion takes it. After a refusal a person is asked, and after a second one in a row nobody tries again, so that the account is not
 * locked.
 */
export class OneTimeCodes {
  #turn: Promise<unknown> = Promise.resolve();
  #kind: 'unknown' | 'no-codes' | 'reusable' | 'single-use' = 'unknown';
  #kept: { readonly answers: Answers; readonly at: number } | undefined;
  #refusedBy: string | undefined;
  #unreachable: Problem | undefined;

  constructor(readonly account: string) {}

  /** @throws {ProblemError} `ssh.credential-refused` after a wrong code for another host, and the errors of `attempt` */
  async logIn<T>(host: string, ask: Ask, attempt: (ask: Ask) => Promise<T>, signal: AbortSignal): Promise<T> {
    const [before, unreachable] = [this.#turn, this.#unreachable];
    let done = () => {};
    const over = new Promise<void>((resolve) => (done = resolve));
    this.#turn = before.then(() => over);
    try {
      await orAborted(before, signal);
      // found while this one waited: it would only wait as long again
      if (this.#unreachable && this.#unreachable !== unreachable) throw new ProblemError({ ...this.#unreachable, host });
      if (this.#kind === 'no-codes') done();
      return await this.#inTurn(host, ask, attempt);
    } finally {
      done();
    }
  }

  async #inTurn<T>(host: string, ask: Ask, attempt: (ask: Ask) => Promise<T>): Promise<T> {
    if (this.#refusedBy !== undefined) {
      const params = { user: this.account, secret: 'keyboard-interactive', refusedBy: this.#refusedBy };
      throw new ProblemError(problem('ssh.credential-refused', params, { host }));
    }
    const kept = this.#kind !== 'single-use' && this.#kept && Date.now() - this.#kept.at < fresh ? this.#kept.answers : undefined;
    const typed: Answers = new Map();
    const reused = new Set<string>();
    try {
      const made = await attempt(async (question, signal) => {
        const key = JSON.stringify(question.prompts);
        // asking again is how some refuse
        if (reused.has(key)) this.#forget();
        const known = reused.has(key) ? undefined : kept?.get(key);
        const answers = known ?? (await ask(question, signal));
        if (known) reused.add(key);
        else typed.set(key, answers);
        return [...answers];
      });
      if (typed.size > 0) this.#kept = { answers: typed, at: Date.now() };
      else this.#kind = reused.size > 0 ? 'reusable' : 'no-codes';
      return made;
    } catch (error) {
      const found = problemIn(error);
      if (found?.code === 'ssh.unreachable' && found.params['reason'] !== 'closed') this.#unreachable = found;
      if (isRefusal(error) && typed.size > 0) this.#refusedBy = host;
      if (!isRefusal(error) || typed.size > 0 || reused.size === 0) throw error;
      this.#forget();
      return await this.#inTurn(host, ask, attempt);
    }
  }

  /** A code was refused that had been right. If the bastion never took one twice, it is not offered one again. */
  #forget(): void {
    this.#kept = undefined;
    if (this.#kind !== 'reusable') this.#kind = 'single-use';
  }
}
