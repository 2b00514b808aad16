import type { Link } from '../machine/machine.ts';
import type { Host } from '../program/program.ts';

/** A host, and an operator's connection to it. */
export interface ConnectedHost extends Host {
  readonly link: Link;
}

/** A node helper on a host, with the directories that it was given. */
export interface Helper extends ConnectedHost {
  readonly state: string;
  readonly run: string;
}

/** The reply to a request; by default empty and successful. */
export interface Reply {
  readonly status?: number;
  readonly output?: string | Buffer;
  readonly errors?: string;
}
