import { layout } from '../model/layout.ts';
import { problem } from '../problems/problem.ts';
import { blocker, type HostCheck } from './check.ts';

const running = '/run/fapolicyd.pid';
const rules = '/etc/fapolicyd/rules.d/80-barque.rules';

/** fapolicyd lets no program run that no package of the system has brought, until it is told to. */
export const fapolicyd: HostCheck = {
  id: 'fapolicyd',
  name: { en: 'Programs that may run', zh: '允许运行的程序' },
  needs: { paths: [running, rules] },
  run: ({ nodes }) =>
    nodes
      .filter(({ facts: { present } }) => present.includes(running) && !present.includes(rules))
      .map(({ name: host, storage }) => {
        const own = [
          layout.bin.replace(/\/bin$/, ''),
          layout.cniBin,
          layout.run,
          layout.state,
          storage.containerd,
          storage.kubelet,
        ];
        const directories = own.filter((path) => !own.some((other) => path.startsWith(`${other}/`)));
        return blocker(problem('check.fapolicyd', { directories, rules }, { host }));
      }),
  remedy: ({ params: { directories } }) => {
    const allowed = typeof directories === 'object' ? directories.filter((one) => plain.test(one)) : [];
    return [
      `printf 'allow perm=any all : dir=%s/\\n' ${allowed.join(' ')} >${rules}`,
      `chgrp fapolicyd ${rules} && chmod 644 ${rules}`,
      'systemctl restart fapolicyd',
    ];
  },
};

const plain = /^\/[A-Za-z0-9/._-]*$/;
