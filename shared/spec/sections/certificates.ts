import { z } from 'zod';
import { withFormat } from '../../model/format.ts';
import { certificatePem, secretName } from '../../model/scalars.ts';
import { setting } from '../../model/setting.ts';

/** Whole days, at most a century. */
const days = z.int(withFormat('days')).min(1, withFormat('days')).max(36_500, withFormat('days'));

export const keyAlgorithm = z.enum(['rsa-2048', 'rsa-3072', 'rsa-4096', 'ecdsa-p256', 'ecdsa-p384']);
export type KeyAlgorithm = z.infer<typeof keyAlgorithm>;

const parentAuthority = z.strictObject({
  certificate: setting(certificatePem, {
    about: { en: 'the corporate CA’s certificate and chain', zh: '企业 CA 的证书，含其上级证书' },
  }),
  secret: setting(secretName, {
    about: {
      en: 'the corporate CA’s private key, needed only to create, extend or rotate the cluster’s CAs',
      zh: '企业 CA 的私钥，仅在创建、延期或轮换 CA 时使用',
    },
    mutability: 'operators-own',
  }),
  passphrase: setting(secretName.optional(), {
    about: { en: 'the passphrase of the corporate CA’s private key', zh: '该私钥的口令' },
    mutability: 'operators-own',
  }),
});

export const certificates = z.strictObject({
  algorithm: setting(keyAlgorithm.default('rsa-2048'), {
    about: {
      en: 'the algorithm of all keys; with rsa-2048, the short-lived key used to join a node is ecdsa-p256',
      zh: '全部密钥的类型；选用 rsa-2048 时，节点加入所用的短期密钥为 ecdsa-p256',
    },
    mutability: 'never',
    form: { label: { en: 'Key algorithm', zh: '密钥算法' }, draftField: 'certificates.algorithm' },
  }),
  /** In days from issuance. A leaf certificate never outlives its CA. */
  validity: z
    .strictObject({
      authorities: setting(days.default(3650), {
        about: { en: 'how long the CAs are valid', zh: 'CA 的有效期' },
        mutability: 'never',
        form: {
          label: { en: 'CA validity (days)', zh: 'CA 有效期（天）' },
          hint: {
            en: 'The cluster stops working when a CA expires. You can extend a CA’s validity later',
            zh: 'CA 到期后集群将不可用；之后可以延长有效期',
          },
          draftField: 'certificates.authorities',
        },
      }),
      leaves: setting(days.default(365), {
        about: {
          en: 'how long non-CA certificates are valid; a change takes effect at the next renewal',
          zh: '其他证书的有效期，从下一次续期起生效',
        },
        mutability: 'reconfigure',
        form: {
          label: { en: 'Certificate validity (days)', zh: '证书有效期（天）' },
          hint: {
            en: 'Certificates are renewed one master at a time, while the cluster keeps running',
            zh: '逐台 master 续期，期间集群持续可用',
          },
          draftField: 'certificates.leaves',
        },
      }),
    })
    .prefault({}),
  autoRenew: setting(z.boolean().optional(), {
    about: {
      en: 'whether the masters [renew their certificates automatically](handbook/operations.md#certificates-that-renew-themselves); if omitted, a new cluster does, and an existing one keeps its setting',
      zh: 'master 是否[自动续期证书](handbook/operations.zh-CN.md#证书自动续期)；未设置时新集群开启，已有集群保持原设置',
    },
    safeDefault: true,
    mutability: 'reconfigure',
    form: {
      label: { en: 'Renew the masters’ certificates automatically', zh: 'master 自动续期证书' },
      hint: {
        en: 'Masters renew their certificates at night, one at a time, when a third of the validity remains. They keep the etcd CA key for this. The kubelets’ serving certificates last as long as the CA.',
        zh: '有效期剩余三分之一时，在夜间逐台续期。为此 master 会保存 etcd CA 的私钥。kubelet 的服务端证书与 CA 同时到期。',
      },
      panel: 'validity',
      draftField: 'autoRenew',
    },
  }),
  parent: setting(parentAuthority.optional(), {
    about: { en: "a corporate CA that signs the cluster's CAs", zh: '为集群 CA 签发证书的企业 CA' },
    mutability: 'never',
  }),
});
export type CertificatesSpec = z.infer<typeof certificates>;
