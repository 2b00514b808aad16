import type { KnownCause } from '../known-cause.ts';

/** The server's certificate does not contain the address that was used. kubernetes/kubernetes#58921, kubernetes/kubeadm#3128. */
export const certificateForOthers: KnownCause = {
  id: 'certificate-for-others',
  of: 'TLS',
  line: /x509: certificate is valid for .{1,600}, not ([\w.:-]{1,253})/,
  words: {
    en: (address = '') => ({
      what: `The certificate of the server does not name ${address}`,
      todo: [
        `If clients are to use ${address}, add it to the names of the certificate (\`extraSans\`) and renew it`,
        'Otherwise somebody else answers at this address: see who',
      ],
    }),
    zh: (address = '') => ({
      what: `服务器证书不包含 ${address}`,
      todo: [`如果客户端需要使用 ${address}，将其加入证书名称（\`extraSans\`）并续期`, '否则是其他服务在此地址应答：请查明'],
    }),
  },
};
