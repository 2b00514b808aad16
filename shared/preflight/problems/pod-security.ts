import { kind } from '../../problems/define.ts';

/** Pods that strict hardening would refuse. Without namespaces, the cluster did not tell. */
export const podSecurity = {
  'check.pod-security': kind<{ namespaces: readonly string[] }>({
    retry: true,
    en: ({ namespaces }) => ({
      what: 'With strict hardening, pods that need privileges could not be created again',
      found:
        namespaces.length === 0 ? 'the cluster did not tell whether it has such pods' : `such pods in ${namespaces.join(', ')}`,
      expected: 'pods within the level baseline, or namespaces with a level of their own',
      remedies: [
        'Give the label pod-security.kubernetes.io/enforce=privileged to namespaces whose pods need it',
        'Or keep the standard `hardening`',
      ],
    }),
    zh: ({ namespaces }) => ({
      what: '采用严格加固后，需要特权的 Pod 将无法重新创建',
      found: namespaces.length === 0 ? '集群未告知是否存在此类 Pod' : `${namespaces.join('、')} 中存在此类 Pod`,
      expected: 'Pod 符合 baseline 级别，或其命名空间已单独设置级别',
      remedies: ['为确需特权的命名空间添加标签 pod-security.kubernetes.io/enforce=privileged', '或保持标准的 `hardening`'],
    }),
  }),
};
