import type { KnownCause } from '../known-cause.ts';

/** The registry has no such image, or this login may not pull it (containerd prints the same message for both). */
export const registryRefuses: KnownCause = {
  id: 'registry-refuses',
  of: 'containerd',
  line: /pull access denied|insufficient_scope: authorization failed|failed to authorize: .{0,300}401 Unauthorized/,
  words: {
    en: () => ({
      what: 'The registry does not give the image: it has none of that name, or refuses the login',
      todo: [
        'See whether the image is in the registry, in the project that the settings name (`registry.project`)',
        'See whether the login may read there (`registry.login`)',
      ],
    }),
    zh: () => ({
      what: '镜像仓库拒绝提供镜像：没有该镜像，或登录被拒绝',
      todo: [
        '检查镜像是否在仓库中、是否位于配置所写的项目（`registry.project`）',
        '检查该账号是否有读取权限（`registry.login`）',
      ],
    }),
  },
};
