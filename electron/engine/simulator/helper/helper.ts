import type { ClientConnection } from '../machine/machine.ts';
import type { Host } from '../program/program.ts';

/** A simulated host, and Barque's SSH connection to it. */
export interface ConnectedHost extends Host {
  readonly link: ClientConnection;
}

/** The simulated node helper: the program that executes Barque's requests on a host. */
export interface Helper extends ConnectedHost {
  /** The persistent state directory, such as /var/lib/barque. */
  readonly state: string;
  /** The runtime directory, such as /run/barque. */
  readonly run: string;
}

/** The exit status, stdout and stderr of a request; by default 0 and empty. */
export interface Reply {
  readonly status?: number;
  readonly output?: string | Buffer;
  readonly errors?: string;
}
