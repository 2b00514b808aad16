import { pkiNames } from '../model/pki-names.ts';
import { kind } from './define.ts';

/** Why a stored CA cannot be used. */
export type AuthorityFault = 'incomplete' | 'unreadable' | 'mismatch';

const lacksEtcdKey = ({ authority, fault }: { authority: string; fault: AuthorityFault }): boolean =>
  authority === pkiNames.etcdAuthority.certificate && fault === 'incomplete';

const faults: Record<AuthorityFault, { en: string; zh: string }> = {
  incomplete: {
    en: 'its certificate or its key is missing, but the cluster’s other certificates exist',
    zh: '集群的其他证书仍在，但它的证书或私钥缺失',
  },
  unreadable: { en: 'its certificate or its key cannot be read', zh: '它的证书或私钥无法读取' },
  mismatch: { en: 'its certificate and its key do not match', zh: '它的证书与私钥不匹配' },
};

/** Why the company's (parent) CA cannot sign the cluster's CAs. Stored ids; `no-room` is a path length constraint of 0. */
export type ParentFault =
  'unreadable' | 'key-unreadable' | 'key-kind' | 'mismatch' | 'not-an-authority' | 'no-room' | 'out-of-date';

const parentFaults: Record<ParentFault, { en: string; zh: string }> = {
  unreadable: { en: 'its certificate cannot be read', zh: '无法读取其证书' },
  'key-unreadable': {
    en: 'its private key cannot be read: it is not PEM, or it is encrypted and the passphrase is missing or wrong',
    zh: '无法读取其私钥：不是 PEM 格式，或已加密而口令缺失或错误',
  },
  'key-kind': {
    en: 'its key is neither RSA nor ECDSA (P-256, P-384, P-521)',
    zh: '其密钥既不是 RSA，也不是 ECDSA（P-256、P-384、P-521）',
  },
  mismatch: { en: 'its certificate and its key do not match', zh: '其证书与私钥不匹配' },
  'not-an-authority': {
    en: 'its certificate is not a CA certificate, so it cannot sign others',
    zh: '该证书不是 CA 证书，不能签发其他证书',
  },
  'no-room': {
    en: 'its certificate allows no subordinate CAs (path length 0)',
    zh: '该证书不允许下级 CA（路径长度为 0）',
  },
  'out-of-date': { en: 'its certificate has expired or is not yet valid', zh: '该证书当前不在有效期内' },
};

/** Problems with the certificates and keys that Barque creates and stores. */
export const pkiProblems = {
  'pki.authority-unusable': kind<{ authority: string; fault: AuthorityFault }>({
    retry: false,
    en: (p) => ({
      what: `The cluster’s CA ${p.authority} is corrupt`,
      found: faults[p.fault].en,
      expected: 'the original certificate and key',
      remedies: [
        ...(lacksEtcdKey(p)
          ? [
              'The masters do not store the key of an external etcd’s CA. Use the copy of the workspace that created this CA',
              {
                cli: 'If that copy is lost, replace the CAs, beginning with `barque certs rotate-ca trust`',
                ui: 'If that copy is lost, rotate the CAs on the “Certificates” page',
              },
            ]
          : []),
        'Restore the workspace, with its vault, from a backup',
        'If the cluster was never deployed, start with an empty workspace. Do not do this for an existing cluster: a new CA would lock out every node',
      ],
    }),
    zh: (p) => ({
      what: `此集群的 CA ${p.authority} 已损坏`,
      found: faults[p.fault].zh,
      expected: '创建集群时生成的证书和私钥',
      remedies: [
        ...(lacksEtcdKey(p)
          ? [
              'master 上不保存外部 etcd 的 CA 私钥。请使用创建该 CA 的那份工作区',
              {
                cli: '如果那份工作区已丢失，请轮换 CA，首先执行 `barque certs rotate-ca trust`',
                ui: '如果那份工作区已丢失，请在“证书”页面轮换 CA',
              },
            ]
          : []),
        '从备份中恢复工作区及其凭据库',
        '如果集群从未部署过，请使用空的工作区重新开始；在已有集群中更换 CA 会使所有节点无法接入',
      ],
    }),
  }),
  'pki.authority-out-of-date': kind<{ authority: string; notBefore: string; notAfter: string; clock: string }>({
    retry: false,
    en: (p) => ({
      what: `The cluster’s CA ${p.authority} has expired or is not yet valid`,
      found: `valid from ${p.notBefore} to ${p.notAfter}, but the earliest clock reading is ${p.clock}`,
      expected: 'a current time within the validity period',
      remedies: [
        'Check the clocks of this machine and of the nodes',
        {
          cli: 'If the clocks are right, run barque certs extend-ca',
          ui: 'If the clocks are right, extend the CAs’ validity on the “Certificates” page',
        },
      ],
    }),
    zh: (p) => ({
      what: `此集群的 CA ${p.authority} 当前不在有效期内`,
      found: `有效期为 ${p.notBefore} 至 ${p.notAfter}，而最早的时钟为 ${p.clock}`,
      expected: '时钟处于该有效期内',
      remedies: [
        '检查本机和各节点的时钟',
        { cli: '如果时钟正确，请执行 barque certs extend-ca', ui: '如果时钟正确，请在“证书”页面延长 CA 有效期' },
      ],
    }),
  }),
  'pki.parent-unusable': kind<{ subject: string; fault: ParentFault }>({
    retry: false,
    en: (p) => ({
      what: 'The corporate CA cannot sign this cluster’s CAs',
      found: `${p.subject === '' ? 'certificates.parent' : p.subject}: ${parentFaults[p.fault].en}`,
      expected: 'a CA certificate that allows subordinate CAs, and its private key',
      remedies: [
        {
          cli: 'Check certificates.parent in the spec and the secrets that it references. Pass a multi-line key with --secrets FILE, for example as a YAML block scalar',
          ui: 'Check the certificate and the key under `parent`',
        },
        'Ask your corporate CA’s administrators for an intermediate CA for clusters',
      ],
    }),
    zh: (p) => ({
      what: '企业 CA 无法签发此集群的 CA',
      found: `${p.subject === '' ? 'certificates.parent' : p.subject}：${parentFaults[p.fault].zh}`,
      expected: '允许下级 CA 的 CA 证书及其私钥',
      remedies: [
        {
          cli: '检查配置中的 certificates.parent 及其引用的凭据：多行的私钥通过 --secrets 文件提供，例如以块文本写入 PEM 的 YAML',
          ui: '检查 `parent` 中的证书和私钥',
        },
        '向企业 CA 的管理员申请一个供集群使用的下级 CA',
      ],
    }),
  }),
  // the parent CA expires too early
  'pki.parent-ends': kind<{ subject: string; notAfter: string; days: number }>({
    retry: false,
    en: (p) => ({
      what: 'The corporate CA expires before the requested expiry date of the cluster’s CAs',
      found: `${p.subject} expires on ${p.notAfter}`,
      expected: `${p.days} days, as set in certificates.validity.authorities; the cluster's CAs cannot outlive the corporate CA`,
      remedies: ['Use a CA that is valid for longer, or continue if this is intended'],
    }),
    zh: (p) => ({
      what: '企业 CA 比集群的 CA 更早到期',
      found: `${p.subject} 于 ${p.notAfter} 到期`,
      expected: `certificates.validity.authorities 所要求的 ${p.days} 天；集群的 CA 将与其同时到期`,
      remedies: ['使用有效期更长的 CA；如果这是有意为之，可以继续'],
    }),
  }),
  'pki.parent-changed': kind<{ authority: string; issuer: string; wanted: string }>({
    retry: false,
    en: (p) => ({
      what: "The cluster's CAs were not signed by the CA in the spec",
      found: `${p.authority} was issued by ${p.issuer}`,
      expected: p.wanted === '' ? 'self-signed CAs, because certificates.parent is not set' : p.wanted,
      remedies: ['Restore the original certificates.parent', 'To use a different parent CA, create a new cluster'],
    }),
    zh: (p) => ({
      what: '集群 CA 的签发者与配置不符',
      found: `${p.authority} 由 ${p.issuer} 签发`,
      expected: p.wanted === '' ? '没有上级（配置中没有 certificates.parent）' : p.wanted,
      remedies: ['将 certificates.parent 改回创建集群时的值', '如需更换上级 CA，请新建集群'],
    }),
  }),
};
