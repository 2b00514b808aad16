import { z } from 'zod';
import { secret } from '../../../model/content.ts';
import { addressOrName, certificatePem, port, repositoryPath, secretName, user } from '../../../model/scalars.ts';
import { nothingToRun, registry } from '../registry.ts';

const schema = z.strictObject({
  kind: z.literal('external'),
  address: addressOrName,
  port: port.default(443),
  /** The path before the images' own names: with `k8s`, registry.k8s.io/pause becomes k8s/pause. */
  project: repositoryPath,
  /** The PEM certificate of the registry's CA, if the hosts do not trust it already. */
  ca: certificatePem.optional(),
  plainHttp: z.boolean().default(false),
  login: z.strictObject({ user, secret: secretName }).optional(),
  /** The host that issues its tokens, if that is another one, as with GitLab. It gets the login. */
  tokenHost: addressOrName.optional(),
});

/** The name of the late value with `user:password` in base64, for HTTP basic authentication. */
export const registryAuthorization = 'registry.authorization';

type Address = Pick<z.output<typeof schema>, 'address' | 'port' | 'plainHttp'>;
/** The registry's name in images. The default port of the protocol is left out. */
export const authority = ({ address, port, plainHttp }: Address): string =>
  port === (plainHttp ? 80 : 443) ? address : `${address}:${port}`;
/** The URL of the registry: `https://harbor.corp`. */
export const registryUrl = (of: Address): string => `${of.plainHttp ? 'http' : 'https'}://${authority(of)}`;

/** The customer's own registry: Harbor, or another one with the OCI distribution protocol. */
export const external = registry({
  id: 'external',
  schema,
  name: { en: 'Your own', zh: '使用已有仓库' },
  about: {
    en: 'Harbor, or another that speaks the OCI distribution protocol. The nodes ask it first for whatever they pull. The checks push a few bytes from every node and pull them back.',
    zh: 'Harbor 或其他支持 OCI 分发规范的镜像仓库。节点拉取镜像时优先访问它。检查时会从每个节点推送并拉取几个字节，以验证读写。',
  },
  fields: {},
  images: [],
  steps: [],
  leftovers: [],
  with: (settings) => ({
    ...nothingToRun,
    mirror: () => ({
      kind: settings.kind,
      name: authority(settings),
      servers: [registryUrl(settings)],
      below: () => settings.project,
      authority: settings.ca,
      login: settings.login && secret(registryAuthorization),
    }),
  }),
});
