import { setTimeout } from 'node:timers/promises';
import type { ClientChannel } from 'ssh2';
import { problem, ProblemError } from '../../../shared/problems/problem.ts';
import { onAbort, raceAbort } from './abort.ts';
import { extractEvidence } from './evidence.ts';
import type { Exit, HostProcess, Shell } from './host-process.ts';
import type { Connection } from './ssh-connection.ts';

/** How long a closed channel may take to end completely, in milliseconds. */
const HALF_CLOSE_TIMEOUT_MS = 10_000;

/** The maximum backoff before a session is requested again, in milliseconds. */
const MAX_BACKOFF_MS = 640;

/** Starts processes over one SSH connection, each on its own channel. */
export class SshShell implements Shell {
  /** The number of open sessions, and the largest number so far. */
  #sessions = 0;
  #peakSessions = 0;

  constructor(readonly connection: Connection) {}

  get host(): string {
    return this.connection.to.name;
  }

  /** @throws {ProblemError} `ssh.no-more-sessions`, `ssh.request-refused`, `ssh.connection-lost` */
  async start(command: string, terminal: boolean, signal: AbortSignal): Promise<HostProcess> {
    const process = await this.#open(command, terminal, signal);
    this.#sessions += 1;
    this.#peakSessions = Math.max(this.#peakSessions, this.#sessions);
    void process.closed.then(() => (this.#sessions -= 1));
    return process;
  }

  async #open(command: string, terminal: boolean, signal: AbortSignal): Promise<HostProcess> {
    for (let backoffMs = 20; ; backoffMs *= 2) {
      try {
        return await this.#exec(command, terminal, signal);
      } catch (error) {
        const isAtLimit = error instanceof ProblemError && error.problems[0].code === 'ssh.no-more-sessions';
        if (!isAtLimit || this.#sessions >= this.#peakSessions || backoffMs > MAX_BACKOFF_MS) throw error;
        // sshd may still count a session that has just ended: it allowed this many before, so a slot will free up.
        await raceAbort(setTimeout(backoffMs), signal);
      }
    }
  }

  #exec(command: string, terminal: boolean, signal: AbortSignal): Promise<HostProcess> {
    return new Promise((resolve, reject) => {
      let aborted = false;
      const stop = onAbort(signal, (reason) => {
        aborted = true;
        reject(reason);
      });
      try {
        this.connection.client.exec(command, { pty: terminal }, (error, channel) => {
          stop();
          if (error !== undefined) {
            reject(this.#refused(error, terminal));
            return;
          }
          // An error without a listener would end the process.
          channel.on('error', () => {});
          if (aborted) channel.close();
          // Now, not after an await: the exit status may be next in what ssh2 has read already.
          else resolve(channelProcess(this.connection, channel));
        });
      } catch {
        // ssh2 throws if the connection has ended.
        stop();
        reject(this.connection.lostError());
      }
    });
  }

  #refused(error: Error, terminal: boolean): ProblemError {
    if (!this.connection.open) return this.connection.lostError();
    const context = { host: this.host, evidence: extractEvidence(error.message) };
    // ssh2 has a reason only if the channel could not be opened: sshd's MaxSessions.
    if ('reason' in error) return new ProblemError(problem('ssh.no-more-sessions', { open: this.#sessions }, context));
    const request = terminal && /terminal/.test(error.message) ? 'terminal' : 'command';
    return new ProblemError(problem('ssh.request-refused', { request }, context));
  }
}

function channelProcess(connection: Connection, channel: ClientChannel): HostProcess {
  let exit: Exit = { code: null, signal: null };
  let resolveExited: (exit: Exit) => void = () => {};
  let resolveClosed: (exit: Exit) => void = () => {};
  const exited = new Promise<Exit>((resolve) => (resolveExited = resolve));
  const closed = new Promise<Exit>((resolve) => (resolveClosed = resolve));
  const settle = () => {
    resolveExited(exit);
    resolveClosed(exit);
  };
  channel.on('exit', (code: number | null, signal?: string) => {
    exit = { code, signal: signal ?? null };
    resolveExited(exit);
  });
  channel.on('close', settle);
  void connection.whenClosed.then(settle);
  return {
    stdin: channel,
    stdout: channel,
    stderr: channel.stderr,
    exited,
    closed,
    lostBecause: () => connection.lostBecause,
    hangUp: () => {
      channel.resume();
      channel.close();
      void setTimeout(HALF_CLOSE_TIMEOUT_MS, undefined, { ref: false }).then(settle);
    },
  };
}
