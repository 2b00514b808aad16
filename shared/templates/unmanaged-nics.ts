/**
 * A udev rule that keeps NetworkManager off the NICs of pods, whose addresses and routes it may remove. udev loads new rules
 * automatically, so nothing is restarted; a host without NetworkManager ignores it.
 * @param prefixes the name prefixes of the CNI's interfaces
 */
export const unmanagedNics = (prefixes: readonly string[]) =>
  ({
    path: '/etc/udev/rules.d/90-barque.rules',
    content: `SUBSYSTEM=="net", KERNEL=="${['veth', ...prefixes].map((name) => `${name}*`).join('|')}", ENV{NM_UNMANAGED}="1"\n`,
  }) as const;
