import { z } from 'zod';
import { tryParseJson } from '../../../shared/model/text/json.ts';

/** How a container is stopped: with this signal, and with SIGKILL after this many seconds. */
export interface StopPolicy {
  /** The pod's name, or else the short container id. */
  readonly name: string;
  readonly signal: string;
  readonly seconds: number;
}

/** Kubernetes' defaults, for a pod or an image that specifies nothing. */
const defaults = { signal: 'SIGTERM', seconds: 30 } as const;
/** A pod may request a grace period of days, which is too long to wait for a host to stop. */
const maxGraceSeconds = 10 * 60;

const containerInfo = z.object({
  Labels: z.record(z.string(), z.string()).optional(),
  Extensions: z.record(z.string(), z.object({ value: z.base64() })).optional(),
});
/** The metadata that containerd's CRI plugin stores for a container. */
const criMetadata = z.object({
  Metadata: z.object({
    StopSignal: z.string().optional(),
    Config: z.object({ annotations: z.record(z.string(), z.string()).optional() }).optional(),
  }),
});

const signalPattern = /^(?:SIG)?[A-Z][A-Z0-9]{1,9}(?:[+-]\d{1,2})?$|^\d{1,2}$/;
const podNamePattern = /^[a-z0-9][a-z0-9.-]{0,252}$/;

/**
 * Parses the stop policy that the kubelet would use from the output of `ctr containers info`. Missing values get the defaults.
 */
export function parseStopPolicy(id: string, output: string): StopPolicy {
  const { Labels = {}, Extensions = {} } = containerInfo.safeParse(tryParseJson(output)).data ?? {};
  const metadata = Object.entries(Extensions).find(([key]) => key.endsWith('.container.metadata'))?.[1].value ?? '';
  const { StopSignal = '', Config } =
    criMetadata.safeParse(tryParseJson(Buffer.from(metadata, 'base64').toString('utf8'))).data?.Metadata ?? {};
  const grace = Config?.annotations?.['io.kubernetes.pod.terminationGracePeriod'] ?? '';
  const pod = Labels['io.kubernetes.pod.name'] ?? '';
  return {
    name: podNamePattern.test(pod) ? pod : id.slice(0, 12),
    signal: signalPattern.test(StopSignal) ? StopSignal : defaults.signal,
    seconds: /^\d{1,9}$/.test(grace) ? Math.min(Number(grace), maxGraceSeconds) : defaults.seconds,
  };
}
