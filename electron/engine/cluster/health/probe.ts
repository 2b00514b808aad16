import type { Node } from '../../node/node.ts';

/**
 * One check of a test: the reasons why it has not passed yet, or an empty list.
 * @param saw is told in a line what was found, in names and numbers; the report shows it
 */
export type HealthProbe = (signal: AbortSignal, saw?: (line: string) => void) => Promise<readonly string[]>;

/** The connected nodes, by their names in the spec. */
export type Nodes = ReadonlyMap<string, Node>;
