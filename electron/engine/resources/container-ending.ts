import { z } from 'zod';
import { jsonIn } from '../../../shared/model/text/json.ts';

/** How a container is ended: by this signal, and by force after this many seconds. */
export interface StopPolicy {
  readonly name: string;
  readonly signal: string;
  readonly seconds: number;
}

/** What Kubernetes does where a pod or an image says nothing. */
const usual = { signal: 'SIGTERM', seconds: 30 } as const;
/** A pod may ask for days; nobody waits that long for a host to stop. In seconds. */
const longest = 10 * 60;

const info = z.object({
  Labels: z.record(z.string(), z.string()).optional(),
  Extensions: z.record(z.string(), z.object({ value: z.base64() })).optional(),
});
/** What containerd's CRI plugin notes of a container. */
const note = z.object({
  Metadata: z.object({
    StopSignal: z.string().optional(),
    Config: z.object({ annotations: z.record(z.string(), z.string()).optional() }).optional(),
  }),
});

const signal = /^(?:SIG)?[A-Z][A-Z0-9]{1,9}(?:[+-]\d{1,2})?$|^\d{1,2}$/;
const podName = /^[a-z0-9][a-z0-9.-]{0,252}$/;

/** Reads it from the answer of `ctr containers info`, as the kubelet would end it; what the answer does not tell is as usual. */
export function stopPolicyOf(id: string, answer: string): StopPolicy {
  const { Labels = {}, Extensions = {} } = info.safeParse(jsonIn(answer)).data ?? {};
  const metadata = Object.entries(Extensions).find(([key]) => key.endsWith('.container.metadata'))?.[1].value ?? '';
  const { StopSignal = '', Config } =
    note.safeParse(jsonIn(Buffer.from(metadata, 'base64').toString('utf8'))).data?.Metadata ?? {};
  const grace = Config?.annotations?.['io.kubernetes.pod.terminationGracePeriod'] ?? '';
  const pod = Labels['io.kubernetes.pod.name'] ?? '';
  return {
    name: podName.test(pod) ? pod : id.slice(0, 12),
    signal: signal.test(StopSignal) ? StopSignal : usual.signal,
    seconds: /^\d{1,9}$/.test(grace) ? Math.min(Number(grace), longest) : usual.seconds,
  };
}
