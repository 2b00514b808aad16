import type { KnownCause } from '../known-cause.ts';

/**
 * The NIC for the VIP does not exist, for example after it was renamed. acassen/keepalived#1036 and #963.
 */
export const nicMissing: KnownCause = {
  id: 'card-missing',
  of: 'Keepalived',
  line: /interface ([\w.@:-]{1,32}) for vrrp_instance \S{1,64} doesn't exist|Cant find interface ([\w.@:-]{1,32}) for vrrp_instance/,
  words: {
    en: (nic = '') => ({
      what: `The NIC ${nic} does not exist on the host`,
      todo: ['If the NIC was renamed, check the hosts again and resume the run: the configuration follows'],
    }),
    zh: (nic = '') => ({ what: `主机上不存在网卡 ${nic}`, todo: ['如果网卡改了名，请重新检查主机并继续运行：配置会随之更新'] }),
  },
  commands: () => ['ip -brief link'],
};
