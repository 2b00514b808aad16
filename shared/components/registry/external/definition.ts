import { z } from 'zod';
import { secret } from '../../../model/content.ts';
import { addressOrName, certificatePem, port, repositoryPath, secretName, user } from '../../../model/scalars.ts';
import { setting } from '../../../model/setting.ts';
import { emptyRegistryPart, registry } from '../registry.ts';

const login = z.strictObject({
  user: setting(user, { about: { en: 'the registry user name', zh: '用户名' } }),
  secret: setting(secretName, { about: { en: 'the registry password', zh: '密码' } }),
});

const schema = z.strictObject({
  kind: z.literal('external'),
  address: setting(addressOrName, { about: { en: 'the registry’s address', zh: '镜像仓库的地址' } }),
  port: setting(port.default(443), { about: { en: 'the registry’s port', zh: '镜像仓库的端口' } }),
  project: setting(repositoryPath, {
    about: {
      en: 'the repository prefix for images: with `k8s`, `registry.k8s.io/pause` is stored as `k8s/pause`',
      zh: '镜像名称之前的路径：设为 `k8s` 时，`registry.k8s.io/pause` 对应 `k8s/pause`',
    },
  }),
  ca: setting(certificatePem.optional(), {
    about: {
      en: 'the registry’s CA certificate, if the hosts do not already trust it',
      zh: '镜像仓库的 CA 证书，仅当主机尚未信任时填写',
    },
  }),
  plainHttp: setting(z.boolean().default(false), {
    about: { en: 'whether to connect without TLS', zh: '是否不使用 TLS 访问' },
  }),
  login: setting(login.optional(), {
    about: { en: 'the registry credentials, if required', zh: '登录信息，仅当需要登录时填写' },
  }),
  tokenHost: setting(addressOrName.optional(), {
    about: {
      en: 'the host that issues the registry’s tokens and receives the credentials, if different from the registry host (as with GitLab)',
      zh: '签发令牌并接收登录信息的主机，仅当不是镜像仓库本身时填写（如 GitLab）',
    },
  }),
});

/** The name of the deferred value with `user:password` in base64, for HTTP basic authentication. */
export const registryAuthorization = 'registry.authorization';

type Address = Pick<z.output<typeof schema>, 'address' | 'port' | 'plainHttp'>;
/** The registry's name in images. The default port of the protocol is left out. */
export const registryHost = ({ address, port, plainHttp }: Address): string =>
  port === (plainHttp ? 80 : 443) ? address : `${address}:${port}`;
/** The URL of the registry: `https://harbor.corp`. */
export const registryUrl = (settings: Address): string => `${settings.plainHttp ? 'http' : 'https'}://${registryHost(settings)}`;

/** An existing registry: Harbor, or another one with the OCI distribution protocol. */
export const external = registry({
  id: 'external',
  schema,
  name: { en: 'Existing registry', zh: '使用已有仓库' },
  about: {
    en: 'Harbor, or another OCI distribution registry. Nodes try this registry first for every image pull. The preflight checks push a few bytes from every node and pull them back.',
    zh: 'Harbor 或其他支持 OCI 分发规范的镜像仓库。节点拉取镜像时优先访问它。检查时会从每个节点推送并拉取几个字节，以验证读写。',
  },
  fields: {},
  images: [],
  steps: [],
  cleanupResources: [],
  resolve: (settings) => ({
    ...emptyRegistryPart,
    mirror: () => ({
      kind: settings.kind,
      name: registryHost(settings),
      servers: [registryUrl(settings)],
      pathPrefix: () => settings.project,
      authority: settings.ca,
      login: settings.login && secret(registryAuthorization),
    }),
  }),
});
