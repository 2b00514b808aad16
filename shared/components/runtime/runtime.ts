import type { z } from 'zod';
import type { Resource } from '../../plan/resources/resource.ts';
import type { Choice, ComponentNode, ComponentContext } from '../component.ts';
import type { Mirror } from '../registry/registry.ts';

/** What a container runtime needs on a node. */
export interface RuntimePart {
  /** The binaries that a bundle must contain for the runtime. */
  readonly programs: readonly string[];
  /** The names of the runtime handlers besides the default one. The cluster gets a RuntimeClass for each. */
  readonly classes: readonly string[];
  /** The CRI socket for the kubelet and crictl. */
  readonly socket: string;
  /** The systemd unit that the kubelet starts after. */
  readonly unit: string;
  /** Everything to install and run it on a node. @param mirror the registry to try first, if there is one */
  readonly resources: (context: ComponentContext, node: ComponentNode, mirror: Mirror | undefined) => Resource[];
  /** The files that list a registry mirror's servers. They are rewritten on the nodes when masters join or leave. */
  readonly servers: (context: ComponentContext, mirror: Mirror) => Resource[];
}

/** Defines a container runtime. */
export const runtime = <const Id extends string, Schema extends z.ZodObject>(definition: Choice<RuntimePart, Id, Schema>) =>
  definition;
