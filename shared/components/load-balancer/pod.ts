import { yaml } from '../../model/text/yaml.ts';

/** A load balancer that runs as a static pod. Its directories have the same paths on the host and in its container. */
export interface Balancer {
  /** The name of its container and of its pod. */
  readonly name: string;
  /** The directory of its configuration. */
  readonly directory: string;
  /** The directory of its sockets and of its revision file; a reboot deletes it. */
  readonly run: string;
}

/** A configuration, and a hash that identifies its version. */
export interface Configuration {
  readonly text: string;
  readonly revision: string;
}

/** The path of the cluster's CA certificate in the container. */
export const caPathInPod = '/etc/kubernetes/ca.crt';

/** The settings that differ between the pods of load balancers. */
export interface BalancerPod {
  readonly image: string;
  readonly tier: 'control-plane' | 'node';
  readonly requests: { readonly cpu: string; readonly memory: string };
  /** The path of the self-signed cluster CA on the host; absent if nothing reads `caPathInPod`. */
  readonly trustAnchor?: string;
  /** A directory with certificates, at the same path in the container. A mounted file would not follow a renewal. */
  readonly certificates?: string;
  /** A shell script that succeeds while the pod is ready; absent if the pod has no readiness probe. */
  readonly ready?: string;
}

/** The manifest of a load balancer as a static pod. */
export function balancerPod(
  balancer: Balancer,
  command: readonly string[],
  { image, tier, requests, trustAnchor, certificates, ready }: BalancerPod,
): string {
  const { name, directory, run: runDirectory } = balancer;
  return yaml({
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: { name, namespace: 'kube-system', labels: { component: name, tier } },
    spec: {
      hostNetwork: true,
      priorityClassName: 'system-node-critical',
      containers: [
        {
          name,
          image,
          imagePullPolicy: 'IfNotPresent',
          command,
          resources: { requests },
          ...(ready !== undefined && {
            readinessProbe: { exec: { command: ['sh', '-c', ready] }, periodSeconds: 5, timeoutSeconds: 5 },
          }),
          volumeMounts: [
            { name: 'config', mountPath: directory, readOnly: true },
            { name: 'run', mountPath: runDirectory },
            ...(trustAnchor === undefined ? [] : [{ name: 'ca', mountPath: caPathInPod, readOnly: true }]),
            ...(certificates === undefined ? [] : [{ name: 'certificates', mountPath: certificates, readOnly: true }]),
          ],
        },
      ],
      volumes: [
        { name: 'config', hostPath: { path: directory, type: 'Directory' } },
        { name: 'run', hostPath: { path: runDirectory, type: 'DirectoryOrCreate' } },
        ...(trustAnchor === undefined ? [] : [{ name: 'ca', hostPath: { path: trustAnchor, type: 'File' } }]),
        ...(certificates === undefined ? [] : [{ name: 'certificates', hostPath: { path: certificates, type: 'Directory' } }]),
      ],
    },
  });
}
