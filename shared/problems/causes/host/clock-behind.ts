import type { KnownCause } from '../known-cause.ts';

/**
 * By the host's clock, a certificate is not valid yet. kubernetes-sigs/kind#2166,
 * kubernetes-sigs/cluster-api-provider-vsphere#621.
 */
export const clockBehind: KnownCause = {
  id: 'clock-behind',
  of: 'TLS',
  line: /not yet valid: current time \S{1,40} is before|the certificate is not valid yet/,
  words: {
    en: () => ({
      what: 'The clock of the host is behind',
      todo: [
        'Let all hosts take their time from the same servers (`time.servers`)',
        'See on the host whether its clock is synchronised',
      ],
    }),
    zh: () => ({
      what: '主机时钟偏慢',
      todo: ['让所有主机使用相同的时间服务器（`time.servers`）', '在主机上检查时钟是否已同步'],
    }),
  },
  commands: () => ['date --utc', 'timedatectl'],
};
