import { kind } from '../../problems/define.ts';

/** Unusual validity periods. */
export type ValidityFault = 'authority-long' | 'authority-short' | 'leaf-long' | 'leaf-short' | 'outlives';

const validities: Record<ValidityFault, { en: string; zh: string }> = {
  'authority-long': {
    en: 'at most 3650 days: the longer a key is trusted, the more time there is to steal it',
    zh: '最多 3650 天：密钥受信任的时间越长，泄露的可能越大',
  },
  'authority-short': {
    en: 'at least 365 days: when the CAs expire, all nodes need new ones at the same time',
    zh: '至少 365 天：CA 到期后，所有节点的证书都必须同时更换',
  },
  'leaf-long': {
    en: 'at most 3650 days: Kubernetes cannot revoke certificates, so they should expire',
    zh: '最多 3650 天：Kubernetes 不能吊销证书，因此证书应当到期失效',
  },
  'leaf-short': {
    en: 'at least 30 days: more frequent renewals need automation',
    zh: '至少 30 天：没有自动化手段时，很难更频繁地为证书续期',
  },
  outlives: {
    en: 'no longer than certificates.validity.authorities: a certificate cannot outlive its CA',
    zh: '不超过 certificates.validity.authorities：证书不能晚于签发它的 CA 到期',
  },
};

/** Certificates with an unusually long or short validity. */
export const certificates = {
  'pki.validity': kind<{ path: string; days: number; fault: ValidityFault }>({
    retry: false,
    en: (p) => ({
      what: 'The validity of certificates is unusually long or short',
      found: `${p.path}: ${p.days} days`,
      expected: validities[p.fault].en,
      remedies: [`Correct ${p.path}, or continue if this is intended`],
    }),
    zh: (p) => ({
      what: '证书的有效期异常',
      found: `${p.path}：${p.days} 天`,
      expected: validities[p.fault].zh,
      remedies: [`更正 ${p.path}；如果确实需要，可以继续`],
    }),
  }),
};
