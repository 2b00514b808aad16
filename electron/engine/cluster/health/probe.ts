import type { Node } from '../../node/node.ts';

/**
 * One attempt of a health check. Returns the reasons why it has not passed yet, or an empty list.
 * @param report receives a line with the names and numbers that were observed, for the run's report
 */
export type HealthProbe = (signal: AbortSignal, report?: (line: string) => void) => Promise<readonly string[]>;

/** The connected nodes, by their names in the spec. */
export type Nodes = ReadonlyMap<string, Node>;
