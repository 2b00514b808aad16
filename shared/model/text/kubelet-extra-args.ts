// KUBELET_EXTRA_ARGS: the site's own kubelet flags. They override kubeadm's, and Barque never writes them.
import { parseVariable } from './unit.ts';

/** In the order in which the kubelet's unit reads them. */
export const kubeletEnvironmentFiles: readonly string[] = ['/etc/sysconfig/kubelet', '/etc/default/kubelet'];

export const parseExtraArgs = (text: string): string | undefined => parseVariable(text, 'KUBELET_EXTRA_ARGS');

/** kubeadm's own flags, from kubeadm-flags.env. */
export const parseKubeadmArgs = (text: string): string => parseVariable(text, 'KUBELET_KUBEADM_ARGS') ?? '';

/** The arguments that are in effect, and the file that assigns them. */
export function findExtraArgs(read: (path: string) => string): { readonly path: string; readonly args: string } | undefined {
  return kubeletEnvironmentFiles
    .flatMap((path) => {
      const args = parseExtraArgs(read(path));
      return args === undefined ? [] : [{ path, args }];
    })
    .at(-1);
}

/** Splits arguments into flags. As for the kubelet, `_` in a name means `-`, and a value may be the next word. */
export const parseKubeletFlags = (args: string): (readonly [name: string, value: string])[] =>
  args.split(' ').flatMap((word, index, words) => {
    const [, name, value = words[index + 1] ?? ''] = /^--([\w-]+)(?:=(.*))?$/.exec(word) ?? [];
    return name === undefined ? [] : [[name.replaceAll('_', '-'), value] as const];
  });
