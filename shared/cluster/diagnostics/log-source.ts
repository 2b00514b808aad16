import { z } from 'zod';
import type { ControlPlaneRoles } from '../../spec/roles.ts';
import { type ServiceLog, serviceLogs } from '../node-details.ts';
import { objectName } from './failures.ts';

/** How much of a log is read at once: its last `lines`, and of a container's file at most `bytes`. */
export const logLimits = { lines: 10_000, bytes: 2 * 2 ** 20, lineLength: 4000 } as const;

export const containerName = z.strictObject({ namespace: objectName, pod: objectName, container: objectName });
export type ContainerName = z.infer<typeof containerName>;

/** A log on a node. `previous` is the container before the newest one. */
export const logSource = z.union([
  z.strictObject({ service: z.enum(serviceLogs) }),
  containerName.extend({ previous: z.boolean() }),
]);
export type LogSource = z.infer<typeof logSource>;

export const formatContainerName = ({ namespace, pod, container }: ContainerName): string => `${namespace}/${pod}/${container}`;

/** The services whose logs a node has. */
export const listServices = ({ master, etcd }: ControlPlaneRoles): ServiceLog[] =>
  serviceLogs.filter((one) => (one !== 'etcd' || etcd) && (one !== 'kube-apiserver' || master));
