import { z } from 'zod';

/** The maximum length of each list in `failures`. */
export const maxListed = 200;

/** The name of a namespace, a pod, a container or a node. It is safe in an argument and in a path. */
export const objectName = z.string().regex(/^[a-z0-9][a-z0-9.-]{0,252}$/);

const instant = z.number().optional().describe('milliseconds since the epoch');

export const kubernetesEvent = z.strictObject({
  namespace: z.string(),
  kind: z.string().describe('of the object that it is about'),
  name: z.string(),
  at: instant,
  isWarning: z.boolean(),
  reason: z.string(),
  message: z.string(),
  count: z.int(),
});
export type KubernetesEvent = z.infer<typeof kubernetesEvent>;

const evidence = z.array(z.string()).describe('what Kubernetes reports about its current state; known causes are found in it');

export const podSummary = z.strictObject({
  namespace: z.string(),
  name: z.string(),
  node: z.string().optional().describe('its name in Kubernetes; absent until the pod is scheduled'),
  created: instant,
  isReady: z.boolean(),
  status: z.string().describe('such as Running, CrashLoopBackOff or Unschedulable'),
  restarts: z.int().describe('in a list: of the containers that are not ready'),
  evidence,
});
export type PodSummary = z.infer<typeof podSummary>;

export const unboundClaim = z.strictObject({
  namespace: z.string(),
  name: z.string(),
  status: z.string().describe('Pending or Lost'),
  storageClass: z.string().optional(),
  size: z.string(),
  created: instant,
  evidence,
});
export type UnboundClaim = z.infer<typeof unboundClaim>;

export const blockedWorkload = z.strictObject({
  namespace: z.string(),
  kind: z.string().describe('such as Deployment, StatefulSet, DaemonSet or Job'),
  name: z.string(),
  missing: z.int().describe('how many pods it lacks'),
  evidence,
});
export type BlockedWorkload = z.infer<typeof blockedWorkload>;

/** What is failing in all namespaces of a cluster. */
export const failures = z.strictObject({
  at: z.number().describe('milliseconds since the epoch'),
  counts: z
    .strictObject({ allPods: z.int(), workloads: z.int(), pods: z.int(), claims: z.int(), warnings: z.int() })
    .describe(`each list has at most ${maxListed} entries`),
  workloads: z.array(blockedWorkload).describe('workloads whose pods cannot be created'),
  pods: z.array(podSummary).describe('pods that are neither ready nor completed; failed ones last'),
  claims: z.array(unboundClaim).describe('PersistentVolumeClaims that are not bound'),
  warnings: z.array(kubernetesEvent).describe('events of type Warning, newest first'),
});
export type Failures = z.infer<typeof failures>;

/** Warning events alone are no failure. */
export const hasFailures = ({ counts }: Failures): boolean => counts.workloads + counts.pods + counts.claims > 0;

/** One pod with its containers and events. */
export const podDetails = podSummary.extend({
  containers: z.array(
    z.strictObject({
      name: z.string(),
      image: z.string(),
      isReady: z.boolean(),
      status: z.string(),
      restarts: z.int(),
      lastExit: z.strictObject({ code: z.int(), reason: z.string(), at: instant }).optional(),
    }),
  ),
  events: z.array(kubernetesEvent),
});
export type PodDetails = z.infer<typeof podDetails>;
