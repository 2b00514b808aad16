// Arranges a run's steps in a grid of hosts and columns, for the UI's progress matrix.
import type { LocalizedText } from '../../model/language.ts';
import { phaseLabels } from '../../plan/phases.ts';
import type { StepId } from '../../plan/plan.ts';
import { findStepKind } from '../step-kinds.ts';
import type { RunState, StepState } from './state.ts';

export interface Column {
  readonly key: string;
  readonly label: LocalizedText;
  /** Shorter forms of the label, for a narrow and a wide column. */
  readonly headings?: Readonly<Record<keyof LocalizedText, readonly [narrow: string, wide: string]>>;
  /** The version that the column's steps install. */
  readonly version?: string;
}

export interface GridPosition {
  readonly row: number;
  readonly column: number;
}

export interface Grid {
  /** Whether the columns are the steps of a rolling update, and not phases. */
  readonly isRolling: boolean;
  readonly columns: readonly Column[];
  readonly hosts: readonly string[];
  /** The indexes of each cell's steps, by row and column. */
  readonly cells: readonly (readonly (readonly number[])[])[];
  /** The cell of each step, by its index. */
  readonly positions: readonly GridPosition[];
}

type Plan = Pick<RunState, 'steps' | 'stepIndex' | 'phases' | 'hosts'>;

const grids = new WeakMap<RunState['stepIndex'], Grid>();

/** A run's grid. It is built once for each list of steps. */
export function gridOf(plan: Plan): Grid {
  const grid = grids.get(plan.stepIndex) ?? buildGrid(plan);
  grids.set(plan.stepIndex, grid);
  return grid;
}

/** The steps of a cell, in the order of the plan. */
export const stepsAt = (plan: Plan, { row, column }: GridPosition): StepState[] =>
  (gridOf(plan).cells[row]?.[column] ?? []).flatMap((index) => plan.steps.get(index) ?? []);

export const positionOf = (plan: Plan, step: StepId): GridPosition | undefined =>
  gridOf(plan).positions[plan.stepIndex.get(step) ?? -1];

/** The stage of a step whose id ends with `@stage`. */
export const stageOf = ({ id }: Pick<StepState, 'id'>): string | undefined => id.split('@')[1];

interface Arrangement extends Pick<Grid, 'columns' | 'hosts'> {
  /** The key of each step's column. */
  readonly keys: readonly string[];
}

function buildGrid(plan: Plan): Grid {
  const steps = [...plan.steps];
  const isRolling = steps.some(({ title }) => findStepKind(title)?.isRolling);
  const { columns, hosts, keys } = isRolling ? arrangeByStep(steps, plan.hosts) : arrangeByPhase(steps, plan);
  const rowIndexes = new Map(hosts.map((host, index) => [host, index]));
  const columnIndexes = new Map(columns.map(({ key }, index) => [key, index]));
  const positions = steps.map(({ host }, index) => ({
    row: rowIndexes.get(host) ?? 0,
    column: columnIndexes.get(keys[index] ?? '') ?? 0,
  }));
  const cells = hosts.map(() => columns.map((): number[] => []));
  for (const [index, { row, column }] of positions.entries()) cells[row]?.[column]?.push(index);
  return { isRolling, columns, hosts, cells, positions };
}

const arrangeByPhase = (steps: readonly StepState[], { phases, hosts }: Plan): Arrangement => ({
  columns: phases.map((phase) => ({ key: phase, label: phaseLabels[phase], headings: phaseLabels[phase].headings })),
  hosts,
  keys: steps.map(({ phase }) => phase),
});

const preparation: Column = { key: 'before', label: { en: 'Prepare', zh: '准备' } };
const completion: Column = { key: 'after', label: { en: 'Finish', zh: '收尾' } };

/**
 * Gives a column to each kind of step that has a heading, and one to all steps of a version's stage. Any other step joins the
 * column before it on its host.
 */
function arrangeByStep(steps: readonly StepState[], allHosts: readonly string[]): Arrangement {
  const stages = new Map<string | undefined, Column>();
  for (const step of steps) {
    const [version, { heading, isRolling } = {}] = [stageOf(step), findStepKind(step.title)];
    if (version !== undefined && heading && isRolling) stages.set(version, { key: `@${version}`, label: heading, version });
  }
  const ownColumns = steps.map((step) => {
    const heading = findStepKind(step.title)?.heading;
    return stages.get(stageOf(step)) ?? (heading && { key: step.title, label: heading });
  });
  const end = ownColumns.findLastIndex((column) => column !== undefined);
  // the hosts that begin first come first
  const columnsByHost = new Map<string, Column[]>();
  const keys = steps.map(({ host }, index) => {
    const [own, earlier = []] = [ownColumns[index], columnsByHost.get(host)];
    if (own) columnsByHost.set(host, [...earlier, own]);
    return (own ?? (index > end ? completion : (earlier.at(-1) ?? preparation))).key;
  });
  const columns = [preparation, ...mergeOrders([...columnsByHost.values()]), completion].filter(({ key }) => keys.includes(key));
  return { columns, hosts: [...new Set([...findUpdateOrder(steps), ...allHosts])], keys };
}

/** Merges the hosts' orders of columns. A column that earlier hosts lack goes before the next one that they have. */
function mergeOrders(orders: readonly (readonly Column[])[]): Column[] {
  const merged: Column[] = [];
  for (const order of orders) {
    let next = merged.length;
    for (const column of order.toReversed()) {
      const index = merged.findIndex(({ key }) => key === column.key);
      if (index < 0) merged.splice(next, 0, column);
      else next = index;
    }
  }
  return merged;
}

/** The hosts in the order of the rolling update that has most of them; of the later one, if two are equal. */
function findUpdateOrder(steps: readonly StepState[]): readonly string[] {
  const updates = new Map<string, Set<string>>();
  for (const { title, host } of steps)
    if (findStepKind(title)?.isRolling) updates.set(title, (updates.get(title) ?? new Set<string>()).add(host));
  return [...([...updates.values()].toSorted((a, b) => a.size - b.size).at(-1) ?? [])];
}
