import type { Content } from '../../../model/content.ts';
import { layout } from '../../../model/layout.ts';
import { yaml } from '../../../model/text/yaml.ts';
import { hardening } from '../hardening.ts';
import { standard } from '../standard/definition.ts';
import { administrators } from './administrators.ts';
import { anonymousAccess } from './anonymous-access.ts';
import { auditPolicy } from './audit-policy.ts';
import { encrypting, encryptionFlag } from './encryption.ts';

/** Read by the API server: who looked at what, which keys, which rules. */
const directory = '/etc/kubernetes/hardening';
const log = '/var/log/kubernetes/audit';
/** In megabytes. Files are kept for 180 days, and at most as many as make 20 GB. */
export const auditLog = { directory: log, days: 180, files: 200, megabytes: 100 } as const;

/** Pods that could take over their node are refused, but for the cluster's own (https://kubernetes.io/docs/concepts/security/pod-security-admission/). */
const admission = (namespaces: readonly string[]): string =>
  yaml({
    apiVersion: 'apiserver.config.k8s.io/v1',
    kind: 'AdmissionConfiguration',
    plugins: [
      {
        name: 'PodSecurity',
        configuration: {
          apiVersion: 'pod-security.admission.config.k8s.io/v1',
          kind: 'PodSecurityConfiguration',
          defaults: { enforce: 'baseline', 'enforce-version': 'latest', warn: 'restricted', 'warn-version': 'latest' },
          exemptions: { namespaces },
        },
      },
    ],
  });

/** For sites that are audited. It costs disk and some time of each write, and refuses what privileged pods do. */
export const strict = hardening('strict', {
  ...standard,
  name: { en: 'Strict', zh: '严格' },
  about: {
    en: 'Also an audit log for 180 days, Secrets encrypted in etcd, no privileged pods outside of the cluster’s own namespaces, and anonymous access to health checks only. Nodes that join by hand have no logs and no exec until their certificates are renewed.',
    zh: '此外：保留 180 天的审计日志，加密 etcd 中的 Secret，仅集群自身的命名空间可运行特权 Pod，匿名访问仅限健康检查。手工加入的节点在续期证书之前无法查看日志或执行 exec。',
  },
  apiServer: (cluster) => ({
    ...standard.apiServer(cluster),
    'admission-control-config-file': `${directory}/admission.yaml`,
    'audit-log-maxage': String(auditLog.days),
    'audit-log-maxbackup': String(auditLog.files),
    'audit-log-maxsize': String(auditLog.megabytes),
    'audit-log-path': `${log}/audit.log`,
    'audit-policy-file': `${directory}/audit-policy.yaml`,
    [encryptionFlag]: encrypting.path,
    // the kubelets' certificates are signed by the cluster's own authority, so another server is recognised
    'kubelet-certificate-authority': `${layout.kubernetesPki}/ca.crt`,
    ...(anonymousAccess(cluster.minor) === undefined ? {} : { 'authentication-config': `${directory}/authentication.yaml` }),
  }),
  kubelet: { ...standard.kubelet, protectKernelDefaults: true },
  masters: ({ minor, namespaces }) => {
    const anonymous = anonymousAccess(minor);
    const file = (name: string, content: Content) =>
      ({ kind: 'file', path: `${directory}/${name}.yaml`, mode: 0o600, content }) as const;
    return {
      resources: [
        { kind: 'directory', path: directory, mode: 0o700 },
        { kind: 'directory', path: log, mode: 0o700 },
        file('admission', admission(namespaces)),
        file('audit-policy', auditPolicy),
        encrypting,
        ...(anonymous === undefined ? [] : [file('authentication', anonymous)]),
      ],
      mounts: [
        { name: 'hardening', path: directory, readOnly: true },
        { name: 'audit-log', path: log, readOnly: false },
      ],
    };
  },
  roles: administrators,
  peersOnly: true,
  // the kubelet would set them itself; with protectKernelDefaults it does not start where they differ
  sysctls: [
    { key: 'vm.overcommit_memory', value: '1' },
    { key: 'vm.panic_on_oom', value: '0' },
    { key: 'kernel.panic', value: '10' },
    { key: 'kernel.panic_on_oops', value: '1' },
    { key: 'kernel.keys.root_maxkeys', value: '1000000' },
    { key: 'kernel.keys.root_maxbytes', value: '25000000' },
  ],
});
