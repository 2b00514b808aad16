import type { Link } from '../machine/machine.ts';
import type { Host } from '../program/program.ts';

/** A host, and the connection through which somebody uses it. */
export interface Connected extends Host {
  readonly link: Link;
}

/** A node helper on a host, with the directories that it was given. */
export interface Helper extends Connected {
  readonly state: string;
  readonly run: string;
}

/** The answer to a request; by default empty and successful. */
export interface Said {
  readonly status?: number;
  readonly output?: string | Buffer;
  readonly errors?: string;
}
