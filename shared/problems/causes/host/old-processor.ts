import type { KnownCause } from '../known-cause.ts';

/** A program needs a newer x86-64 level; the default CPU models of hypervisors lack v2. projectcalico/calico#11352. */
export const oldProcessor: KnownCause = {
  id: 'old-processor',
  of: 'Linux',
  line: /CPU does not support x86-64-(v[234])|can only be run on AMD64 processors with (v[234]) microarchitecture|CPU ISA level is lower than required/,
  words: {
    en: (level = '') => ({
      what: `The processor lacks instructions that a program or image needs${level && ` (x86-64-${level})`}`,
      todo: [
        'On a virtual machine, change its CPU type from kvm64 or qemu64 to host, or raise the EVC mode on VMware; then power it off and on',
        'On an old server, choose an image that is built for it',
      ],
    }),
    zh: (level = '') => ({
      what: `处理器缺少程序或镜像所需的指令集${level && `（x86-64-${level}）`}`,
      todo: [
        '如果是虚拟机，将 CPU 类型从 kvm64 或 qemu64 改为 host，或在 VMware 中提高 EVC 级别，然后关机再开机',
        '如果是较旧的服务器，请选用适用于它的镜像',
      ],
    }),
  },
  commands: () => ['lscpu'],
};
