import type { Become } from '../../../shared/spec/cluster-spec.ts';
import { ProblemError } from '../../../shared/problems/problem.ts';
import type { Attempt, CredentialGate, Outcome } from './credential-gate.ts';
import { escalateToRoot, NeedsTerminal, TERMINAL_IS_RAW, type Escalation } from './privilege-escalation.ts';
import { rootStream } from './root-stream.ts';
import { readOneLineSecret, type Secrets } from './secrets.ts';
import type { Shell } from './host-process.ts';
import type { RootScript, RootStream } from './transport.ts';

/** The prompt for sudo, which shows whether it asked for a password. It must not contain %, which sudo expands. */
const PROMPT = '[barque wants the password]';

// bash as sh uses an exported TMOUT, and a profile may set anything, so the script starts with only these variables.
const CLEAN_ENV = 'env -i PATH=/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin LC_ALL=C HOME=/root';
const RAW_MODE = 'stty raw -echo';
/** The messages of sudo and su are parsed, so they have to be in English. */
const ENGLISH_LOCALE = 'env LC_ALL=C LANGUAGE=C';

const quoted = (text: string): string => `'${text.replaceAll("'", String.raw`'\''`)}'`;

/** The command line that becomes root and runs the script, for the shell of the user who is logged in. */
export function rootCommand(become: Become, script: RootScript, terminal: boolean): string {
  if (script.text.includes("'")) throw new TypeError('cannot run the script as root: it contains a single quote');
  // sudo may have created its own terminal, and a profile may have changed the settings.
  const asRoot = `${CLEAN_ENV} /bin/sh -c ${quoted(terminal ? `${RAW_MODE}\n${script.text}` : script.text)}`;
  const onTerminal = (command: string) => `${RAW_MODE} && printf %s ${TERMINAL_IS_RAW} && exec ${ENGLISH_LOCALE} ${command}`;
  switch (become.kind) {
    case 'none':
      return `exec ${asRoot}`;
    case 'sudo': {
      const sudo = become.secret === undefined ? 'sudo -k -n' : `sudo -k -S -p ${quoted(PROMPT)}`;
      return terminal ? onTerminal(`${sudo} ${asRoot}`) : `exec ${ENGLISH_LOCALE} ${sudo} ${asRoot}`;
    }
    case 'su': {
      const su = `su - -c ${quoted(`exec ${asRoot}`)}`;
      return terminal ? onTerminal(su) : `exec ${ENGLISH_LOCALE} ${su}`;
    }
  }
}

/** The user, the method, and the secret for becoming root. */
export interface BecomeOptions {
  readonly user: string;
  readonly become: Become;
  readonly secrets: Secrets;
  readonly gate: CredentialGate;
  /** The time limit for starting a root shell, in milliseconds. */
  readonly timeoutMs: number;
}

/** Becomes root on one host by the method in its spec. Remembers whether sudo requires a terminal, or su cannot get one. */
export class RootShell {
  #terminal: boolean;

  constructor(
    readonly shell: Shell,
    readonly options: BecomeOptions,
  ) {
    this.#terminal = options.become.kind === 'su';
  }

  async start(script: RootScript, signal: AbortSignal): Promise<RootStream> {
    const { become, secrets, user, gate } = this.options;
    const { host } = this.shell;
    if (become.kind === 'none' || become.secret === undefined) return await this.#escalate(script, become, undefined, signal);
    const password = await readOneLineSecret(become.secret, secrets, host);
    const credential = { use: 'become', user, kind: become.kind, secret: become.secret } as const;
    let attempt = await gate.enter(credential, host, signal);
    // sudo did not prompt on another host, so try without the password first
    if (attempt.tryWithoutCredential) {
      try {
        return await this.#escalate(script, { kind: 'sudo' }, undefined, signal);
      } catch (error) {
        if (problemCode(error) !== 'root.password-needed') throw error;
        attempt = await gate.enter(credential, host, signal, true);
      }
    }
    return await this.#escalate(script, become, password, signal, attempt);
  }

  async #escalate(
    script: RootScript,
    become: Become,
    password: string | undefined,
    signal: AbortSignal,
    attempt?: Attempt,
  ): Promise<RootStream> {
    const { host } = this.shell;
    const terminal = this.#terminal;
    let outcome: Outcome = 'inconclusive';
    try {
      signal.throwIfAborted();
      const process = await this.shell.start(rootCommand(become, script, terminal), terminal, signal);
      const escalation: Escalation = {
        host,
        user: this.options.user,
        method: become.kind,
        secret: (become.kind === 'none' ? undefined : become.secret) ?? '',
        password,
        prompt: PROMPT,
        terminal,
        script,
      };
      const { earlyOutput, prompted, stderr } = await escalateToRoot(process, escalation, this.options.timeoutMs, signal);
      if (prompted) outcome = 'accepted';
      else if (become.kind === 'sudo') outcome = 'not-prompted';
      return rootStream(host, process, earlyOutput, stderr);
    } catch (error) {
      if (error instanceof NeedsTerminal && !terminal) {
        // requiretty: sudo has neither read a password nor counted an attempt.
        this.#terminal = true;
        return await this.#escalate(script, become, password, signal, attempt);
      }
      if (become.kind === 'su' && terminal && problemCode(error) === 'ssh.request-refused') {
        // No password was sent yet, and util-linux su also reads the password without a terminal.
        this.#terminal = false;
        return await this.#escalate(script, become, password, signal, attempt);
      }
      if (problemCode(error) === 'root.refused') outcome = 'refused';
      throw error;
    } finally {
      attempt?.settle(outcome);
    }
  }
}

const problemCode = (error: unknown): string | undefined => (error instanceof ProblemError ? error.problems[0].code : undefined);
