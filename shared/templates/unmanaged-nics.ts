/**
 * Has NetworkManager leave the NICs of pods alone, whose addresses and routes it may take away. udev reads a new file by itself, so nothing is
 * restarted; a host without NetworkManager ignores it. @param begins how the names of the pod network's own NICs begin
 */
export const unmanagedNics = (begins: readonly string[]) =>
  ({
    path: '/etc/udev/rules.d/90-barque.rules',
    content: `SUBSYSTEM=="net", KERNEL=="${['veth', ...begins].map((name) => `${name}*`).join('|')}", ENV{NM_UNMANAGED}="1"\n`,
  }) as const;
