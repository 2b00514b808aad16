import type { KnownCause } from '../known-cause.ts';

/** The certificate is of another authority: files of two clusters have been mixed. kubernetes/kubernetes#48282, labring/sealos#26. */
export const otherAuthority: KnownCause = {
  id: 'other-authority',
  of: 'TLS',
  line: /x509: certificate signed by unknown authority/,
  words: {
    en: () => ({
      what: 'The certificate is from a CA that the program does not trust',
      todo: [
        {
          cli: 'Compare the certificates on the masters (`barque certs list`): files of an earlier cluster may be left',
          window: 'Compare the certificates on the masters on the page “Certificates”: files of an earlier cluster may be left',
        },
        'If it is that of a registry, name its CA in the settings (`registry.ca`)',
      ],
    }),
    zh: () => ({
      what: '证书由不受信任的 CA 签发',
      todo: [
        {
          cli: '比较各 master 上的证书（`barque certs list`）：可能残留着先前集群的文件',
          window: '在“证书”页面比较各 master 上的证书：可能残留着先前集群的文件',
        },
        '如果是镜像仓库的证书，在配置中填写其 CA（`registry.ca`）',
      ],
    }),
  },
};
