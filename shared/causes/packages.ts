import type { KnownCause } from './known-cause.ts';

/** Another installation is running, mostly the host's automatic updates. servo/ci-runners#57. */
export const packagesLocked: KnownCause = {
  id: 'packages-locked',
  source: 'APT',
  pattern: /Could not get lock \/var\/lib\/(?:dpkg|apt)\/\S{1,40}(?: It is held by process \d{1,10} \(([\w.-]{1,32})\))?/,
  messages: {
    en: (name = '') => ({
      what: `Another package installation is in progress on the host${name ? `: ${name}` : ''}`,
      remedies: [
        'Wait for that installation to finish, then resume the run',
        'Consider disabling automatic updates (`unattended-upgrades`) on cluster nodes',
      ],
    }),
    zh: (name = '') => ({
      what: `主机上正在进行其他安装${name ? `：${name}` : ''}`,
      remedies: ['等待其结束，然后继续运行', '集群节点上最好关闭自动更新（`unattended-upgrades`）'],
    }),
  },
  commands: () => ['fuser --verbose /var/lib/dpkg/lock-frontend'],
};

/** An installation was interrupted. Nothing else can be installed before it is completed (dpkg(1)). */
export const dpkgInterrupted: KnownCause = {
  id: 'packages-half-done',
  source: 'APT',
  pattern: /dpkg was interrupted, you must manually run/,
  messages: {
    en: () => ({
      what: 'A previous package installation on the host was interrupted',
      remedies: ['Complete that installation, then resume the run'],
    }),
    zh: () => ({ what: '主机上先前的软件包安装被中断', remedies: ['先完成该安装，然后继续运行'] }),
  },
  commands: () => ['dpkg --configure -a'],
};
