import { yaml } from '../model/text/yaml.ts';

/**
 * The configuration of crictl: the socket of the container runtime.
 * https://github.com/kubernetes-sigs/cri-tools/blob/master/docs/crictl.md
 */
export function crictlConfig(socket: string): string {
  const endpoint = `unix://${socket}`;
  return yaml({ 'runtime-endpoint': endpoint, 'image-endpoint': endpoint, timeout: 10 });
}
