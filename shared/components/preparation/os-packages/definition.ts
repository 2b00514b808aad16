import { z } from 'zod';
import { selectOsPackages, requestedPackageNames } from '../../../bundle/os-packages.ts';
import { withFormat } from '../../../model/format.ts';
import { packageChoice } from '../../../model/scalars.ts';
import { preparation } from '../preparation.ts';

/** OS packages from the bundle for every node, by operating system; none by default. */
export const packages = preparation({
  schema: z.array(packageChoice, withFormat('list')).default([]),
  step: {
    title: 'os-packages',
    label: { en: 'OS packages', zh: '系统软件包' },
    skipWarning: {
      en: 'The packages in the spec will not be installed on this host. kubeadm fails if it requires one of them.',
      zh: '此主机上不会安装配置中要求的软件包。如果 kubeadm 需要其中之一，之后会拒绝执行。',
    },
  },
  resources: (choices, { bundle }, { facts }) => {
    const files = selectOsPackages(bundle, choices, facts);
    const [first] = files;
    if (!first) return [];
    const names = requestedPackageNames(bundle, choices, facts);
    // keep the kernel release in a package's name, so that the package for another kernel does not count as installed
    const asRequested = (name: string) => names.find((one) => one === `${name}-${facts.kernel}`) ?? name;
    return [
      {
        kind: 'packages',
        format: first.file.endsWith('.deb') ? 'deb' : 'rpm',
        names,
        files: files.map(({ name, digest, size }) => ({ name: asRequested(name), digest, size })),
      },
    ];
  },
});
