import { problem, ProblemError, type Problem } from '../../../shared/problems/problem.ts';
import { onAbort } from './abort.ts';
import { printable } from '../../runtime/printable.ts';
import { extractEvidence, Tail } from './evidence.ts';
import type { Exit, HostProcess } from './host-process.ts';
import type { RootScript } from './transport.ts';

/** The marker that the host prints once its terminal is in raw mode, without echo. */
export const TERMINAL_IS_RAW = 'barque-terminal-is-raw';

/** How long a failed process may take to end, in milliseconds. */
const EXIT_GRACE_MS = 3_000;

/** sudo requires a terminal. It has not asked for a password yet. */
export class NeedsTerminal extends Error {
  override readonly name = 'NeedsTerminal';
}

/** What is needed to answer sudo or su, and to report errors. */
export interface Escalation {
  readonly host: string;
  readonly user: string;
  /** The method of becoming root. */
  readonly method: 'none' | 'sudo' | 'su';
  /** The name of the secret that holds the password. */
  readonly secret: string;
  readonly password: string | undefined;
  /** The password prompt that sudo is told to print. */
  readonly prompt: string;
  /** Whether the command runs on a pseudo-terminal. */
  readonly terminal: boolean;
  readonly script: RootScript;
}

export interface Escalated {
  /** The output that was already received after the script's `ready` line. */
  readonly earlyOutput: Buffer;
  /** Whether sudo or su prompted for a password. */
  readonly prompted: boolean;
  /** The end of stderr so far, made safe to show. */
  readonly stderr: () => string;
}

/**
 * Answers sudo or su until the script is ready, and starts the script. Never sends more than one password.
 * @throws {ProblemError} `root.*`, `ssh.password-expired`, `ssh.connection-lost`; NeedsTerminal; the signal's reason
 */
export function escalateToRoot(
  process: HostProcess,
  escalation: Escalation,
  timeoutMs: number,
  signal: AbortSignal,
): Promise<Escalated> {
  return new Promise((resolve, reject) => new PromptHandler(process, escalation, resolve, reject).begin(timeoutMs, signal));
}

// The messages are those of sudo, sudo-rs (Ubuntu 26.04), and the su of util-linux and shadow.
const EXPIRED = /password (has |is )?expired|(required to|must) change your password|token is no longer valid|密码.*过期/i;
const REFUSED = {
  none: /(?!)/,
  sudo: /sorry, try again|incorrect (password|authentication) attempt|authentication fail(ure|ed)/i,
  su: /authentication failure|incorrect password|su: sorry/i,
};
const NOT_ALLOWED = {
  none: /(?!)/,
  sudo: /is not in the sudoers file|is not allowed to (run|execute)|may not run sudo|I'm afraid I can't do that/i,
  su: /su: permission denied|not allowed to su/i,
};
/** The end of the output, with long lines truncated: a host could otherwise keep a regular expression busy for minutes. */
const truncateOutput = (text: string): string => text.slice(-8192).replace(/[^\n]{500,}/g, (line) => line.slice(-500));
const WANTS_TERMINAL = /must have a tty|no tty present|terminal is required|must be run from a terminal/i;
const WANTS_PASSWORD = /password is required|interactive authentication is required/i;
const PASSWORD_PROMPT = /(password|密码|口令|密碼)[^\n]*[:：]\s*$/i;

class PromptHandler {
  #output = new Tail();
  readonly #errors = new Tail();
  #isRaw: boolean;
  #prompted = false;
  #passwordSent = false;
  #settled = false;
  #stop: () => void = () => {};

  constructor(
    readonly process: HostProcess,
    readonly escalation: Escalation,
    readonly resolve: (result: Escalated) => void,
    readonly reject: (error: Error) => void,
  ) {
    this.#isRaw = !escalation.terminal;
  }

  begin(timeoutMs: number, signal: AbortSignal): void {
    const { process, escalation } = this;
    const timer = setTimeout(() => this.#fail(this.#classifyExit('timeout')), timeoutMs);
    const stopListening = onAbort(signal, (reason) => {
      this.#settle(() => this.reject(reason));
      process.hangUp();
    });
    process.stdout.on('data', this.#onOutput);
    process.stderr.on('data', this.#onErrors);
    // Writing to an ended process is reported through its exit.
    for (const stream of [process.stdin, process.stdout, process.stderr]) stream.on('error', () => {});
    this.#stop = () => {
      clearTimeout(timer);
      stopListening();
      process.stdout.off('data', this.#onOutput);
    };
    void process.closed.then((exit) => this.#settle(() => this.reject(this.#exitError(exit))));
    if (!escalation.terminal) this.#sendPassword();
  }

  readonly #onOutput = (chunk: Buffer): void => {
    this.#output.push(chunk);
    const earlyOutput = this.#isRaw ? this.#output.after(`${this.escalation.script.ready}\n`) : undefined;
    if (earlyOutput !== undefined) {
      this.#succeed(earlyOutput);
    } else if (this.escalation.terminal) {
      // Do not answer a prompt before the terminal is raw: it would echo the password.
      this.#isRaw ||= this.#output.after(TERMINAL_IS_RAW) !== undefined;
      if (this.#isRaw) this.#scanOutput(this.#output.toString());
    }
  };

  readonly #onErrors = (chunk: Buffer): void => {
    this.#errors.push(chunk);
    if (!this.#settled) this.#scanOutput(this.#errors.toString());
  };

  /** Scans the output of sudo or su for their password prompt, and for other prompts that would block forever. */
  #scanOutput(output: string): void {
    const { method, prompt, terminal, user, host } = this.escalation;
    const text = truncateOutput(output);
    const prompts = text.split(prompt).length - 1;
    const isPrompting = terminal && (prompts > 0 || PASSWORD_PROMPT.test(text));
    this.#prompted ||= prompts > 0 || isPrompting || (method === 'su' && PASSWORD_PROMPT.test(text));
    if (EXPIRED.test(text)) {
      this.#fail(
        new ProblemError(problem('ssh.password-expired', { user: method === 'su' ? 'root' : user }, this.#context(host))),
      );
    } else if (this.#passwordSent && (REFUSED[method].test(text) || prompts > 1 || isPrompting)) {
      this.#fail(this.#passwordRefusedError());
    } else if (isPrompting && !this.#passwordSent) {
      this.#output = new Tail();
      this.#sendPassword();
    }
  }

  #sendPassword(): void {
    if (this.#passwordSent || this.escalation.password === undefined) return;
    this.#passwordSent = true;
    this.process.stdin.write(`${this.escalation.password}\n`);
  }

  #succeed(earlyOutput: Buffer): void {
    this.#settle(() => {
      this.process.stdout.pause();
      this.process.stdin.write(`${this.escalation.script.begin}\n`);
      this.resolve({ earlyOutput, prompted: this.#prompted, stderr: () => this.#sanitize(this.#errors.toString()) });
    });
  }

  /** Closes the input, so that sudo does not wait for a second password, and lets the process end. */
  #fail(error: Error): void {
    if (this.#settled) return;
    const { process, escalation } = this;
    this.#settle(() => {
      process.stdout.resume();
      process.stdin.end();
      // On a terminal the input cannot be closed.
      if (escalation.terminal) process.hangUp();
      const timer = setTimeout(() => {
        process.hangUp();
        this.reject(error);
      }, EXIT_GRACE_MS);
      void process.closed.then(() => {
        clearTimeout(timer);
        this.reject(error);
      });
    });
  }

  /** The process or the connection ended before the script was ready. */
  #exitError(exit: Exit): Error {
    const lost = this.process.lostBecause();
    if (lost !== undefined) return new ProblemError(lost);
    return this.#classifyExit(exit.code === null ? (exit.signal ?? 'connection closed') : `exit status ${exit.code}`);
  }

  #classifyExit(exit: string): Error {
    const { method, user, host, terminal } = this.escalation;
    const text = truncateOutput(this.#errorOutput());
    const toError = (p: Problem) => new ProblemError(p);
    const context = this.#context(host);
    if (method === 'none') {
      if (EXPIRED.test(text)) return toError(problem('ssh.password-expired', { user }, context));
      return toError(problem('root.shell-failed', { how: '/bin/sh', exit }, context));
    }
    if (method === 'sudo' && !terminal && WANTS_TERMINAL.test(text)) return new NeedsTerminal();
    // The JumpServer bastion grants a terminal but runs the command without one, so that stty fails.
    const lacksTerminal = terminal ? !this.#isRaw && exit === 'exit status 1' && !EXPIRED.test(text) : WANTS_TERMINAL.test(text);
    if (lacksTerminal) return toError(problem('ssh.request-refused', { request: 'terminal' }, context));
    if (NOT_ALLOWED[method].test(text)) return toError(problem('root.not-allowed', { user, how: method }, context));
    if (exit === 'exit status 127') return toError(problem('root.missing', { how: method }, context));
    if (EXPIRED.test(text)) return toError(problem('ssh.password-expired', { user }, context));
    if (method === 'sudo' && WANTS_PASSWORD.test(text)) return toError(problem('root.password-needed', { user }, context));
    // The password was sent and not accepted: trying it on another host could lock the account.
    if (this.#prompted && this.#passwordSent) return this.#passwordRefusedError();
    return toError(problem('root.shell-failed', { how: method, exit }, context));
  }

  #passwordRefusedError(): ProblemError {
    const { user, method, secret, host } = this.escalation;
    return new ProblemError(problem('root.refused', { user, how: method, secret }, this.#context(host)));
  }

  #errorOutput(): string {
    return this.escalation.terminal ? this.#output.toString() : this.#errors.toString();
  }

  #context(host: string) {
    // A bastion may print its own errors as the command's output.
    return { host, evidence: extractEvidence(this.#sanitize(this.#errorOutput() || this.#output.toString())) };
  }

  /** Removes control characters and the prompt, and masks the password in case the host printed it. */
  #sanitize(text: string): string {
    const { password, prompt } = this.escalation;
    const cleaned = printable(text).replaceAll(prompt, '');
    return password === undefined ? cleaned : cleaned.replaceAll(password, '***');
  }

  #settle(finish: () => void): void {
    if (this.#settled) return;
    this.#settled = true;
    this.#stop();
    finish();
  }
}
