import { z } from 'zod';
import { inLab, kit, programPath } from '../lab.ts';
import type { RunOptions } from '../command.ts';
import type { Operator } from './operator.ts';
import type { Stage } from './stage.ts';

/** Runs kubectl outside of the cluster, with the kubeconfig that Barque wrote; returns its output. */
export type Kubectl = (args: readonly string[], options?: RunOptions) => Promise<string>;

/** The kit's own kubectl, independent of Barque and the nodes. */
export async function kubectlOutside(
  { lab, say, signal }: Stage,
  { adminConf }: Pick<Operator, 'adminConf'>,
  version: string,
): Promise<Kubectl> {
  const program = programPath(await kit(lab, version, say, signal), 'kubectl');
  return (args, options) =>
    inLab(lab, [program, '--kubeconfig', adminConf, '--request-timeout=10s', ...args], { signal, ...options });
}

const condition = z.object({ type: z.string(), status: z.string() });
const object = z.object({
  metadata: z.object({ name: z.string(), uid: z.string() }),
  spec: z.object({ nodeName: z.string().optional() }).optional(),
  status: z
    .object({
      phase: z.string().optional(),
      podIP: z.string().optional(),
      conditions: z.array(condition).default([]),
    })
    .optional(),
});
export type KubernetesObject = z.infer<typeof object>;

/** The parsed output of `kubectl get ARGS`. */
export const getObjects = async (kubectl: Kubectl, ...args: readonly string[]): Promise<KubernetesObject[]> =>
  z.object({ items: z.array(object) }).parse(JSON.parse(await kubectl(['get', ...args, '-o', 'json']))).items;

/** Whether a node or a pod is Ready. */
export const isReady = ({ status }: KubernetesObject): boolean =>
  status?.conditions.some((one) => one.type === 'Ready' && one.status === 'True') ?? false;
