import { layout } from '../model/layout.ts';
import { problem } from '../problems/problem.ts';
import { blocker, type HostCheck } from './check.ts';

const pidFile = '/run/fapolicyd.pid';
const rules = '/etc/fapolicyd/rules.d/80-barque.rules';

/** fapolicyd blocks binaries that no OS package installed, unless a rule allows them. */
export const fapolicyd: HostCheck = {
  id: 'fapolicyd',
  name: { en: 'Executable allowlist (fapolicyd)', zh: '允许运行的程序' },
  needs: { paths: [pidFile, rules] },
  run: ({ nodes }) =>
    nodes
      .filter(({ facts: { present: existingPaths } }) => existingPaths.includes(pidFile) && !existingPaths.includes(rules))
      .map(({ name: host, storage }) => {
        const clusterPaths = [
          layout.bin.replace(/\/bin$/, ''),
          layout.cniBin,
          layout.run,
          layout.state,
          storage.containerd,
          storage.kubelet,
        ];
        const directories = clusterPaths.filter((path) => !clusterPaths.some((other) => path.startsWith(`${other}/`)));
        return blocker(problem('check.fapolicyd', { directories, rules }, { host }));
      }),
  remedy: ({ params: { directories } }) => {
    const allowed = typeof directories === 'object' ? directories.filter((path) => shellSafePath.test(path)) : [];
    return [
      `printf 'allow perm=any all : dir=%s/\\n' ${allowed.join(' ')} >${rules}`,
      `chgrp fapolicyd ${rules} && chmod 644 ${rules}`,
      'systemctl restart fapolicyd',
    ];
  },
};

const shellSafePath = /^\/[A-Za-z0-9/._-]*$/;
