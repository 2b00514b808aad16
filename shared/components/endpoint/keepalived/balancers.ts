import type { Resource } from '../../../plan/resources/resource.ts';
import type { Peer } from '../../component.ts';
import { balancerPod, type BalancerPod } from '../../load-balancer/pod.ts';
import { haproxyFiles, haproxyPod } from '../../load-balancer/haproxy.ts';
import { balancer as haproxy, balancerConfiguration } from './haproxy.ts';
import type { HealthPage } from './health-check.ts';
import type { Settings } from './keepalived.ts';
import { nginx, nginxConfig, nginxFiles, nginxMasters, nginxScript } from './nginx.ts';

/** A load balancer that can run beside Keepalived. */
interface VipBalancer {
  /** The name of its static pod. */
  readonly name: string;
  /** Its files on a master, the manifest of its pod first. */
  readonly paths: readonly [pod: string, ...string[]];
  readonly pod: (options: BalancerPod) => string;
  /** Builds its configuration files for a master, and a reload, whose `noted` is the file that holds the loaded revision. */
  readonly configResources: (settings: Settings, masters: readonly Peer[], node: Peer) => Resource[];
  /** The health page that Keepalived's check queries. */
  readonly healthPage?: HealthPage;
}

const haproxyPaths = haproxyFiles(haproxy);
const timeoutSeconds = 60;

/** The load balancers, by their names in the spec. */
export const balancers: Readonly<Record<'haproxy' | 'nginx', VipBalancer>> = {
  haproxy: {
    name: haproxy.name,
    paths: [haproxyPaths.pod, haproxyPaths.config],
    pod: (options) => haproxyPod(haproxy, options),
    configResources: (...args) => {
      const { text, revision } = balancerConfiguration(...args);
      return [
        { kind: 'file', path: haproxyPaths.config, mode: 0o644, content: text },
        { kind: 'reload', container: haproxy.name, noted: haproxyPaths.revision, revision, timeoutSeconds },
      ];
    },
    healthPage: haproxyPaths,
  },
  nginx: {
    name: nginx.name,
    paths: [nginxFiles.pod, nginxFiles.config, nginxFiles.script, nginxFiles.masters],
    pod: (options) => balancerPod(nginx, ['sh', nginxFiles.script], options),
    configResources: (settings, masters, node) => {
      const { text, revision } = nginxMasters(masters);
      return [
        { kind: 'file', path: nginxFiles.config, mode: 0o644, content: nginxConfig(settings) },
        { kind: 'file', path: nginxFiles.script, mode: 0o644, content: nginxScript(settings, node) },
        { kind: 'file', path: nginxFiles.masters, mode: 0o644, content: text },
        { kind: 'reload', container: nginx.name, noted: nginxFiles.revision, revision, timeoutSeconds },
      ];
    },
  },
};
