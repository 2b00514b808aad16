import type { DirectorStatus } from '../cluster/status.ts';
import type { Language } from '../model/language.ts';

/** What an LVS director does, for the terminal and the window. */
export const directorWords = ({ state, pool }: DirectorStatus, language: Language): string =>
  ({
    running:
      pool.length === 0
        ? { en: 'reaches no API server', zh: '无法访问任何 API server' }
        : { en: `forwards to ${pool.join(', ')}`, zh: `转发到 ${pool.join('、')}` },
    stopped: { en: 'LVS is not running; an apply starts it', zh: 'LVS 未运行；应用配置即可启动' },
    unknown: { en: 'unknown: host unreachable', zh: '未知：主机不可达' },
  })[state][language];
