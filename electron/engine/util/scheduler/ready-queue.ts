import type { Step } from '../../../../shared/plan/plan.ts';
import type { StepNode } from './graph.ts';
import type { Limits } from './steps.ts';

/** A binary heap: items come out in the order of `before`, in O(log n). */
class Heap<T> {
  readonly #items: T[] = [];
  readonly #before: (a: T, b: T) => boolean;

  constructor(before: (a: T, b: T) => boolean) {
    this.#before = before;
  }

  push(item: T): void {
    const items = this.#items;
    let index = items.push(item) - 1;
    while (index > 0) {
      const parentIndex = (index - 1) >> 1;
      const parent = items[parentIndex];
      if (parent === undefined || !this.#before(item, parent)) break;
      items[index] = parent;
      index = parentIndex;
    }
    items[index] = item;
  }

  pop(): T | undefined {
    const items = this.#items;
    const first = items[0];
    const last = items.pop();
    if (last === undefined || items.length === 0) return first;
    let index = 0;
    for (;;) {
      let childIndex = 2 * index + 1;
      let child = items[childIndex];
      const right = items[childIndex + 1];
      if (child !== undefined && right !== undefined && this.#before(right, child)) {
        childIndex += 1;
        child = right;
      }
      if (child === undefined || !this.#before(child, last)) break;
      items[index] = child;
      index = childIndex;
    }
    items[index] = last;
    return first;
  }
}

const runsBefore = (a: StepNode, b: StepNode) =>
  a.step.priority > b.step.priority || (a.step.priority === b.step.priority && a.index < b.index);

/** A counting semaphore with a priority wait queue: for one host, or for uploads from the operator's machine. */
class Semaphore {
  running = 0;
  /** Ready steps that have to wait for a free slot. */
  readonly waiting = new Heap<StepNode>(runsBefore);

  constructor(readonly capacity: number) {}
}

/** Whether a step may upload blobs from the operator's machine. */
const uploadsBlobs = (step: Step): boolean => step.resources.some(({ kind }) => ['binary', 'images', 'packages'].includes(kind));

/**
 * A priority queue of runnable steps that enforces the concurrency limits. A step waits on a semaphore that has no free
 * slot, and each release requeues one waiting step, so the ready steps are never rescanned.
 */
export class ReadyQueue {
  readonly #ready = new Heap<StepNode>(runsBefore);
  readonly #limits: Limits;
  readonly #hosts = new Map<string, Semaphore>();
  readonly #uploads: Semaphore;
  #running = 0;

  constructor(limits: Limits) {
    this.#limits = limits;
    this.#uploads = new Semaphore(limits.uploads);
  }

  add(node: StepNode): void {
    this.#ready.push(node);
  }

  /** The next step that may start, which then counts as running; undefined if there is none. */
  take(): StepNode | undefined {
    while (this.#running < this.#limits.overall) {
      const node = this.#ready.pop();
      if (node === undefined) return undefined;
      const semaphores = this.#semaphores(node);
      const full = semaphores.find((semaphore) => semaphore.running >= semaphore.capacity);
      if (full) {
        full.waiting.push(node);
        // the slot that this step does not take in its other semaphore can go to a waiting step
        this.#requeueWaiting(semaphores.filter((semaphore) => semaphore.running < semaphore.capacity));
        continue;
      }
      for (const semaphore of semaphores) semaphore.running += 1;
      this.#running += 1;
      return node;
    }
    return undefined;
  }

  /** Releases the semaphores of a step that `take` returned. */
  done(node: StepNode): void {
    this.#running -= 1;
    const semaphores = this.#semaphores(node);
    for (const semaphore of semaphores) semaphore.running -= 1;
    this.#requeueWaiting(semaphores);
  }

  /** Returns one waiting step of each of these semaphores to the queue. */
  #requeueWaiting(semaphores: readonly Semaphore[]): void {
    for (const semaphore of semaphores) {
      const next = semaphore.waiting.pop();
      if (next !== undefined) this.#ready.push(next);
    }
  }

  #semaphores(node: StepNode): readonly Semaphore[] {
    const host = this.#host(node.step.host);
    return uploadsBlobs(node.step) ? [host, this.#uploads] : [host];
  }

  #host(name: string): Semaphore {
    const known = this.#hosts.get(name);
    if (known !== undefined) return known;
    const semaphore = new Semaphore(this.#limits.perHost);
    this.#hosts.set(name, semaphore);
    return semaphore;
  }
}
