import { kind } from '../../problems/define.ts';

type Range = { found: string; needs: string; max?: string };
const inEnglish = ({ needs, max }: Range): string => (max === undefined ? `${needs} or newer` : `${needs} to ${max}`);
const inChinese = ({ needs, max }: Range): string => (max === undefined ? `${needs} 或更高版本` : `${needs} 至 ${max}`);

/** Requirements of a pod network or an add-on that are not met. */
export const requirements = {
  'check.network-version': kind<Range & { network: string }>({
    retry: false,
    en: (p) => ({
      what: `The pod network ${p.network} does not run on this version of Kubernetes`,
      found: p.found,
      expected: inEnglish(p),
      remedies: ['Use such a version of Kubernetes', 'Or choose Flannel, which runs on all versions'],
    }),
    zh: (p) => ({
      what: `Pod 网络 ${p.network} 无法在此版本的 Kubernetes 上运行`,
      found: p.found,
      expected: inChinese(p),
      remedies: ['改用符合要求的 Kubernetes 版本', '或改用 Flannel，它支持所有版本'],
    }),
  }),
  'check.application-version': kind<Range & { application: string; outside?: 'fails' | 'unsupported' }>({
    retry: false,
    en: (p) => ({
      what: `The add-on ${p.application} does not ${p.outside === 'unsupported' ? 'support' : 'run on'} this version of Kubernetes`,
      found: p.found,
      expected: inEnglish(p),
      remedies: ['Use such a version of Kubernetes, or leave the add-on out'],
    }),
    zh: (p) => ({
      what: `附加组件 ${p.application} ${p.outside === 'unsupported' ? '不支持此版本的 Kubernetes' : '无法在此版本的 Kubernetes 上运行'}`,
      found: p.found,
      expected: inChinese(p),
      remedies: ['改用符合要求的 Kubernetes 版本，或不使用该组件'],
    }),
  }),
  'check.network-kernel': kind<{ found: string; needs: string }>({
    retry: false,
    en: (p) => ({
      what: 'The pod network does not run on this kernel',
      found: p.found,
      expected: `${p.needs} or newer`,
      remedies: ['Choose Flannel, which runs on it', 'Or update the operating system'],
    }),
    zh: (p) => ({
      what: '该 Pod 网络无法在此内核上运行',
      found: p.found,
      expected: `${p.needs} 或更高版本`,
      remedies: ['改用 Flannel，它可以在此内核上运行', '或升级操作系统'],
    }),
  }),
  'check.application-kernel': kind<{ application: string; found: string; needs: string }>({
    retry: false,
    en: (p) => ({
      what: `The add-on ${p.application} does not run on this kernel`,
      found: p.found,
      expected: `${p.needs} or newer`,
      remedies: ['Update the operating system, or leave the add-on out'],
    }),
    zh: (p) => ({
      what: `附加组件 ${p.application} 无法在此内核上运行`,
      found: p.found,
      expected: `${p.needs} 或更高版本`,
      remedies: ['升级操作系统，或不使用该组件'],
    }),
  }),
  'check.component-cpu': kind<{ group: 'network' | 'add-on'; component: string; found: number; needs: number }>({
    retry: false,
    en: (p) => ({
      what: `The images of ${p.component} do not run on this processor`,
      found: `x86-64-v${p.found}`,
      expected: `x86-64-v${p.needs} or higher`,
      remedies: [
        'On a virtual machine, pass the CPU model of the hypervisor through (KVM: host-passthrough, Proxmox: host, VMware: a newer EVC mode), then power the machine off and on',
        p.group === 'network' ? 'Or choose Flannel, which runs on every x86-64 processor' : 'Or leave the add-on out',
      ],
    }),
    zh: (p) => ({
      what: `${p.component} 的镜像无法在此 CPU 上运行`,
      found: `x86-64-v${p.found}`,
      expected: `x86-64-v${p.needs} 或更高`,
      remedies: [
        '如果是虚拟机，请透传宿主机的 CPU 型号（KVM：host-passthrough；Proxmox：host；VMware：更高的 EVC 模式），然后关机再开机',
        p.group === 'network' ? '或改用 Flannel，它可以在任何 x86-64 CPU 上运行' : '或不使用该组件',
      ],
    }),
  }),
};
