import { kind, list } from '../../problems/define.ts';

/** A host that runs only programs of its packages. */
export const fapolicyd = {
  'check.fapolicyd': kind<{ directories: readonly string[]; rules: string }>({
    retry: true,
    en: (p) => ({
      what: 'fapolicyd would not let the programs of the cluster run',
      found: `it is running, and there is no ${p.rules}`,
      expected: `rules that allow ${list(p.directories)}`,
      remedies: ["Have whoever looks after the host's security add these rules, then check again"],
    }),
    zh: (p) => ({
      what: 'fapolicyd 会阻止集群的程序运行',
      found: `正在运行，且没有 ${p.rules}`,
      expected: `允许 ${list(p.directories, '、')} 的规则`,
      remedies: ['请负责主机安全的人员添加这些规则，然后重新检查'],
    }),
  }),
};
