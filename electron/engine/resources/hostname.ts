import type { HostnameResource } from '../../../shared/plan/resources/hostname.ts';
import { hostname as setHostname, put as writeFile } from '../node/verbs.ts';
import { classifyOwnership } from './documents.ts';
import { differs, type BatchedHandler } from './kind.ts';

const hostnameFile = '/etc/hostname';
const kernelHostname = 'kernel.hostname';

/** Reconciles the host name in the kernel and in /etc/hostname. A `BatchedHandler` shares its round trips with other resources. */
export const hostname: BatchedHandler<HostnameResource> = {
  probes: () => ({ sysctls: [kernelHostname], files: [hostnameFile] }),
  differences: (resource, { observed }) => [
    ...differs('name', observed.sysctls.get(kernelHostname) ?? '', resource.hostname),
    ...differs(hostnameFile, observed.files.get(hostnameFile)?.toString('utf8').trim() ?? 'missing', resource.hostname),
  ],
  changes: (resource) => [
    setHostname(resource.hostname),
    writeFile(hostnameFile, 0o644, Buffer.from(`${resource.hostname}\n`), classifyOwnership(hostnameFile)),
  ],
};
