import type { Step, StepId } from '../../../../shared/plan/plan.ts';
import { problem, ProblemError } from '../../../../shared/problems/problem.ts';

/** A step and its edges in the dependency graph. */
export interface StepNode {
  readonly step: Step;
  /** The index of the step in the plan; with equal priorities the lower one runs first. */
  readonly index: number;
  /** The steps that need this one. */
  readonly dependents: StepNode[];
  /** The number of unfinished dependencies. */
  pendingDependencies: number;
}

/**
 * The graph of a plan's steps, in O(steps + needs).
 * @throws {ProblemError} `run.plan-broken` for duplicate ids, needs that do not exist, and cycles.
 */
export function buildStepGraph(steps: readonly Step[]): StepNode[] {
  const byId = new Map<StepId, StepNode>();
  const nodes = steps.map((step, index): StepNode => ({ step, index, dependents: [], pendingDependencies: 0 }));
  for (const node of nodes) {
    if (byId.has(node.step.id)) throw planError(node.step.id, 'duplicate', []);
    byId.set(node.step.id, node);
  }
  for (const node of nodes) {
    for (const id of new Set(node.step.needs)) {
      const need = byId.get(id);
      if (need === undefined) throw planError(node.step.id, 'unknown-need', [id]);
      need.dependents.push(node);
      node.pendingDependencies += 1;
    }
  }
  rejectCycles(nodes);
  return nodes;
}

/** Kahn's algorithm: steps that cannot be removed are part of a cycle, or depend on one. */
function rejectCycles(nodes: readonly StepNode[]): void {
  const pendingCounts = nodes.map((node) => node.pendingDependencies);
  const ready = nodes.filter((node) => node.pendingDependencies === 0);
  for (const node of ready) {
    for (const { index } of node.dependents) {
      const remaining = (pendingCounts[index] ?? 0) - 1;
      pendingCounts[index] = remaining;
      const dependent = nodes[index];
      if (remaining === 0 && dependent !== undefined) ready.push(dependent);
    }
  }
  if (ready.length === nodes.length) return;
  const blocked = new Map(nodes.filter((node) => (pendingCounts[node.index] ?? 0) > 0).map((node) => [node.step.id, node.step]));
  const cycle = findCycle(blocked);
  throw planError(cycle[0] ?? '', 'cycle', cycle);
}

/** Every blocked step depends on another blocked step, so following the dependencies must lead to a cycle. */
function findCycle(blocked: ReadonlyMap<StepId, Step>): StepId[] {
  const visited = new Set<StepId>();
  let current = blocked.keys().next().value;
  while (current !== undefined && !visited.has(current)) {
    visited.add(current);
    current = blocked.get(current)?.needs.find((id) => blocked.has(id));
  }
  const path = [...visited];
  const cycle = path.slice(current === undefined ? 0 : path.indexOf(current));
  return current === undefined ? cycle : [...cycle, current];
}

const planError = (step: StepId, reason: 'cycle' | 'unknown-need' | 'duplicate', others: readonly string[]) =>
  new ProblemError(problem('run.plan-broken', { step, reason, others }));
