import type { KnownCause } from '../known-cause.ts';

/** The registry uses HTTP, but containerd is configured for HTTPS. containerd/containerd#4938. */
export const registryPlainHttp: KnownCause = {
  id: 'registry-plain-http',
  of: 'containerd',
  line: /server gave HTTP response to HTTPS client/,
  words: {
    en: () => ({
      what: 'The registry answers without TLS',
      todo: ['Say so in the settings (`registry.plainHttp`), or give the registry a certificate'],
    }),
    zh: () => ({ what: '镜像仓库未使用 TLS', todo: ['在配置中注明（`registry.plainHttp`），或为镜像仓库配置证书'] }),
  },
};
