import type { KnownCause } from '../known-cause.ts';

/** A peer or client refuses the certificate that this member shows. etcd-io/etcd#11770. */
export const etcdCertificateRefused: KnownCause = {
  id: 'etcd-certificate-refused',
  of: 'etcd',
  // any web server says it of clients that it does not trust, and of any port scanner
  line: /^(?!.*http: TLS handshake error).*(?:rejected connection.{1,300}|(?:etcd|:23(?:79|80)|authentication handshake failed).{0,600}remote error: )tls: (?:bad certificate|unknown certificate authority)/,
  words: {
    en: () => ({
      what: 'Members of etcd refuse each other’s certificates',
      todo: [
        {
          cli: 'Compare the certificates of the masters (`barque certs list`): all are to be of one authority and name the present addresses',
          window:
            'Compare the certificates of the masters on the page “Certificates”: all are to be of one CA and name the present addresses',
        },
        'See whether the clocks of the masters agree',
      ],
    }),
    zh: () => ({
      what: 'etcd 成员之间互相拒绝证书',
      todo: [
        {
          cli: '比较各 master 的证书（`barque certs list`）：应由同一 CA 签发，并包含当前地址',
          window: '在“证书”页面比较各 master 的证书：应由同一 CA 签发，并包含当前地址',
        },
        '检查各 master 的时钟是否一致',
      ],
    }),
  },
};
