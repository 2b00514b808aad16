import { z } from 'zod';
import { workload } from '../../../bundle/pods.ts';
import type { KubernetesObject } from '../../../model/text/kubernetes-yaml.ts';

/** A pod CIDR that is set in a CNI plugin's manifest. */
export interface PodRange {
  /** Where the CIDR is set: the object's kind and name, and the key. */
  readonly at: string;
  readonly cidr: string;
  /** `covers`: the CIDR must contain every node's podCIDR. `pool`: the plugin's own IPAM allocates addresses from the CIDR. */
  readonly use: 'covers' | 'pool';
}

const configMap = z.object({ kind: z.literal('ConfigMap'), data: z.record(z.string(), z.unknown()) });
const flannelSettings = z.object({ Network: z.unknown() });
/** The variables that set the IP pool of Calico and of Weave. */
const poolVariables = ['CALICO_IPV4POOL_CIDR', 'IPALLOC_RANGE'];

/** The IPv4 ranges in the manifests of well-known pod networks. */
export const findPodRanges = (objects: readonly KubernetesObject[]): PodRange[] =>
  objects.flatMap((object) => {
    const range = (key: string, value: unknown, use: PodRange['use']): PodRange[] => {
      const cidr = z.cidrv4().safeParse(value).data;
      return cidr === undefined ? [] : [{ at: `${object.kind} ${object.metadata.name}, ${key}`, cidr, use }];
    };
    const containers = workload.safeParse(object).data?.spec.template.spec.containers ?? [];
    return [
      ...range('net-conf.json', flannelNetwork(configMap.safeParse(object).data?.data['net-conf.json']), 'covers'),
      ...containers
        .flatMap(({ env }) => env ?? [])
        .filter(({ name }) => poolVariables.includes(name))
        .flatMap((variable) => range(variable.name, variable['value'], 'pool')),
    ];
  });

function flannelNetwork(settings: unknown): unknown {
  if (typeof settings !== 'string') return undefined;
  try {
    return flannelSettings.safeParse(JSON.parse(settings)).data?.Network;
  } catch {
    // invalid JSON has no CIDR to compare; flanneld reports the error itself
    return undefined;
  }
}
