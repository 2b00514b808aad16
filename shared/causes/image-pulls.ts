import { registryRefuses } from './containerd.ts';
import type { KnownCause } from './known-cause.ts';

// Why the image of a workload cannot be pulled.

export const registryUntrusted: KnownCause = {
  id: 'registry-untrusted',
  source: 'TLS',
  pattern: /x509: certificate signed by unknown authority/,
  messages: {
    en: () => ({
      what: 'The node does not trust the registry’s certificate',
      remedies: [
        'For the registry in the settings, set its CA (`registry.ca`) and apply them',
        'For another registry, add its CA to the trust store of every node, and restart containerd',
      ],
    }),
    zh: () => ({
      what: '节点不信任镜像仓库的证书',
      remedies: [
        '如果是配置中的镜像仓库，填写其 CA（`registry.ca`）并应用',
        '如果是其他镜像仓库，将其 CA 加入每个节点的系统信任库，然后重启 containerd',
      ],
    }),
  },
};

export const registryNameMismatch: KnownCause = {
  id: 'registry-certificate-name',
  source: 'TLS',
  pattern:
    /x509: (?:certificate is valid for |certificate is not valid for any names|cannot validate certificate for |certificate relies on legacy Common Name)/,
  messages: {
    en: () => ({
      what: 'The registry’s certificate is not valid for the name or address in the image',
      remedies: [
        'Use a name that the certificate has, or issue the registry a certificate with this name or address in its SANs',
      ],
    }),
    zh: () => ({
      what: '镜像仓库的证书不包含镜像中使用的域名或地址',
      remedies: ['改用证书中包含的名称，或为镜像仓库重新签发 SAN 中包含该域名或地址的证书'],
    }),
  },
};

export const registryCertificateExpired: KnownCause = {
  id: 'registry-certificate-expired',
  source: 'TLS',
  pattern: /x509: certificate has expired or is not yet valid/,
  messages: {
    en: () => ({
      what: 'By the node’s clock, the registry’s certificate has expired or is not yet valid',
      remedies: ['Check the node’s clock. If it is correct, renew the registry’s certificate'],
    }),
    zh: () => ({
      what: '按节点的时钟，镜像仓库的证书已过期或尚未生效',
      remedies: ['检查节点的时钟；如果时钟正确，请续期镜像仓库的证书'],
    }),
  },
};

export const registryWantsCredentials: KnownCause = {
  id: registryRefuses.id,
  source: 'containerd',
  pattern: registryRefuses.pattern,
  messages: {
    en: () => ({
      what: 'The registry wants credentials that may pull the image',
      remedies: [
        'Give the pod `imagePullSecrets` that exist in its namespace, or check `registry.login` in the settings',
        'Check the image’s name: many registries answer the same for a repository that does not exist',
      ],
    }),
    zh: () => ({
      what: '镜像仓库要求提供有权拉取该镜像的凭据',
      remedies: [
        '为 Pod 设置其命名空间中存在的 `imagePullSecrets`，或检查配置中的 `registry.login`',
        '检查镜像名称：许多镜像仓库对不存在的镜像也会这样应答',
      ],
    }),
  },
};

export const registryForbids: KnownCause = {
  id: 'registry-forbids',
  source: 'containerd',
  pattern: /\b403 Forbidden/,
  messages: {
    en: () => ({
      what: 'The registry, or a proxy before it, forbids the pull (403)',
      remedies: ['Check that the credentials may pull this image, and that the registry and any proxy allow the node’s address'],
    }),
    zh: () => ({
      what: '镜像仓库或其前面的代理禁止拉取（403）',
      remedies: ['检查凭据是否有权拉取该镜像，以及镜像仓库和代理是否允许该节点的地址'],
    }),
  },
};

/** An error that is not known gives no cause. Air-gapped nodes are not expected to reach a public registry. */
export const imageNotPulled: KnownCause = {
  id: 'workload-image-missing',
  source: 'kubelet',
  pattern:
    /Back-off pulling image "([\w.:/@-]{1,200})"$|Container image "([\w.:/@-]{1,200})" is not present|[Ff]ailed to pull (?:and unpack )?image "([\w.:/@-]{1,200})".{0,900}(?:: not found|manifest unknown|404 Not Found|"https:\/\/(?:[\w.-]{1,60}\.)?(?:docker|k8s|quay|gcr|ghcr)\.io\/.{1,500}(?:dial tcp|timeout|deadline exceeded|connection reset))/,
  messages: {
    en: (image = '') => ({
      what: `The image ${image} is not on the node and cannot be pulled`,
      remedies: [
        'Check the image’s name and tag',
        'Without internet access, add the image to the bundle and apply the bundle, or push the image to a registry that the nodes can reach',
      ],
    }),
    zh: (image = '') => ({
      what: `节点上没有镜像 ${image}，也无法拉取`,
      remedies: ['检查镜像的名称和标签', '无法访问互联网时，请将镜像加入离线包并应用，或推送到节点可以访问的镜像仓库'],
    }),
  },
};

/** The address of a proxy is not that of the registry. */
export const registryUnreachable: KnownCause = {
  id: 'registry-unreachable',
  source: 'TCP',
  pattern: /(?:Head|Get) "https?:\/\/([\w.:-]{1,253})\/[^"]{0,500}": dial tcp/,
  messages: {
    en: (registry = '') => ({
      what: `The node cannot connect to the registry ${registry}`,
      remedies: [
        'Check the registry’s name in the image, that the node resolves it, and that the registry is running and reachable',
        'Or add the image to the bundle and apply the bundle',
      ],
    }),
    zh: (registry = '') => ({
      what: `节点无法连接镜像仓库 ${registry}`,
      remedies: ['检查镜像中的仓库名称、节点能否解析该名称，以及仓库是否在运行、能否访问', '或将镜像加入离线包并应用'],
    }),
  },
};
