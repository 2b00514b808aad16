import type { KnownCause } from '../known-cause.ts';

/**
 * The program of a unit does not exist, for example because security software removed it.
 * kelseyhightower/kubernetes-the-hard-way#833.
 */
export const programMissing: KnownCause = {
  id: 'program-missing',
  of: 'systemd',
  line: /(?:Failed at step EXEC spawning|Failed to locate executable) ([\w.\/-]{1,200}): No such file or directory/,
  words: {
    en: (path = '') => ({
      what: `A program is gone from the host: ${path}`,
      todo: [
        'Find out what removed it (a virus scanner, configuration management), and except it there',
        'Resume the run: Barque puts it in place again',
      ],
    }),
    zh: (path = '') => ({
      what: `主机上缺少程序：${path}`,
      todo: ['查明是什么将其删除（杀毒软件、配置管理工具），并在其中排除', '继续运行：Barque 会重新放置该程序'],
    }),
  },
};
