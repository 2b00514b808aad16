import { createHash } from 'node:crypto';
import { load } from 'js-yaml';
import { z } from 'zod';
import { layout } from '../../../../shared/model/layout.ts';
import type { Container, Machine } from './machine.ts';

const manifestPath = (component: string): string => `${layout.staticPods}/${component}.yaml`;

// Simulates the containers of static pods. `since` is a start or modification time on the simulator's clock.

/** The names of the static pods that have a manifest on a simulated machine. */
export const listStaticPodNames = ({ files }: Machine): string[] =>
  files.list(layout.staticPods).flatMap((name) => /^(.+)\.yaml$/.exec(name)?.[1] ?? []);

/**
 * The running container of a static pod; undefined if there is none. A running kubelet replaces a container that is older than
 * its manifest. While the kubelet is stopped, the container keeps running.
 */
export function findContainer(machine: Machine, component: string): Container | undefined {
  // every call of kubectl comes here for every host, so most are ruled out without resolving a path
  if (!machine.files.entries().has(manifestPath(component))) return undefined;
  const kubelet = machine.unit(layout.kubeletUnit);
  const manifest = machine.files.at(manifestPath(component));
  if (!kubelet || manifest?.type !== 'file' || manifest.content.length === 0 || crashesOnStart(machine, component))
    return undefined;
  const tracked = machine.containers.get(component);
  if (tracked && (tracked.since >= manifest.since || kubelet.active !== 'active')) return tracked;
  if (kubelet.active !== 'active') return undefined;
  const simulatedStartMs = Math.max(kubelet.since, manifest.since);
  const epochStartSeconds = Math.max(kubelet.entered, manifest.changed);
  return { since: simulatedStartMs, entered: epochStartSeconds };
}

const pod = z.object({ spec: z.object({ containers: z.array(z.object({ command: z.array(z.string()).default([]) })) }) });
const commands = new WeakMap<Buffer, readonly string[]>();

/** The command in the manifest of a static pod. */
function readCommand({ files }: Machine, component: string): readonly string[] {
  const content = files.read(manifestPath(component));
  if (content === undefined) return [];
  // contents are never modified, so each is parsed once
  const command = commands.get(content) ?? parseCommand(content.toString());
  commands.set(content, command);
  return command;
}

function parseCommand(text: string): readonly string[] {
  try {
    return pod.safeParse(load(text)).data?.spec.containers[0]?.command ?? [];
  } catch {
    return [];
  }
}

/** The command that a static pod's container was started with; undefined if its manifest was changed since. */
export function findRunningCommand(machine: Machine, component: string): readonly string[] | undefined {
  const container = findContainer(machine, component);
  const manifest = machine.files.at(manifestPath(component));
  return container && manifest && container.since >= manifest.since ? readCommand(machine, component) : undefined;
}

/** Whether a component crashes on start. The only simulated cause is a `--v` that is not a number. */
const crashesOnStart = (machine: Machine, component: string): boolean =>
  readCommand(machine, component).some((word) => /^--v=(?!\d+$)/.test(word));

/** The container of a static pod, if it has run for at least `minAgeMs`. */
export function findContainerOlderThan(machine: Machine, component: string, minAgeMs: number): Container | undefined {
  const container = findContainer(machine, component);
  return container && machine.clock.now() >= container.since + minAgeMs ? container : undefined;
}

/** An id in containerd's format, different for every container. */
export const computeContainerId = ({ config }: Machine, component: string, { since }: Container): string =>
  createHash('sha256').update(`practice container ${config.name} ${component} ${since}`).digest('hex');

/** Remembers the running static pod containers, so that they survive a stop or restart of the kubelet. */
export function preserveContainers(machine: Machine): void {
  for (const component of listStaticPodNames(machine)) {
    const container = findContainer(machine, component);
    if (container) machine.containers.set(component, container);
  }
}

/** Kills a container by its id; a running kubelet starts a new one. Returns whether the container existed. */
export function killContainer(machine: Machine, id: string): boolean {
  for (const component of listStaticPodNames(machine)) {
    const container = findContainer(machine, component);
    if (!container || computeContainerId(machine, component, container) !== id) continue;
    if (machine.isActive(layout.kubeletUnit))
      machine.containers.set(component, { since: machine.clock.now(), entered: machine.seconds() });
    else machine.containers.delete(component);
    machine.touch();
    return true;
  }
  return false;
}
