import type { PracticeRegistry } from '../../shared/bundle/practice/registry.ts';
import { dictionary } from './dictionary.ts';

/** The image registry on the screen for network and storage. */
export const registryMessages = dictionary({
  en: {
    registry: 'Image registry',
    none: 'None',
    aboutNone: 'A registry is optional: the nodes get every image from the bundle.',
    removesEarlier: 'The masters currently run a registry. Applying this change removes the registry and its images.',
    practice: ({ address, project, user, password }: PracticeRegistry) =>
      `Practice mode has one registry: ${address}, plain HTTP, project ${project}, robot account ${user} with the password ${password}. Practice hosts cannot reach any other address.`,
    address: 'Address',
    addressHint: 'A name or an address, without https://',
    port: 'Port',
    project: 'Project',
    projectHint: 'Images keep their names: registry.k8s.io/pause is stored as PROJECT/pause',
    trust: 'Connection',
    trusts: {
      hosts: 'TLS, with a CA that the hosts trust',
      ca: 'TLS, with its own CA',
      none: 'Plain HTTP, without TLS',
    },
    ca: 'Registry CA certificate (PEM)',
    caFile: 'Certificate from a file…',
    tokenHost: 'Token service',
    tokenHostHint:
      'Needed only if another host issues the registry’s tokens, as with GitLab. That host receives the credentials.',
    plainHttp:
      'Anybody on the network can read the password, and read or replace the images. Choose this only if the registry has no TLS.',
    user: 'Robot account',
    userHint:
      'For example, robot$barque. Leave empty if no login is needed. The account needs pull permission. The preflight check also needs push permission',
    passwordMissing: 'The password of the robot account is missing',
  },
  zh: {
    registry: '镜像仓库',
    none: '不使用',
    aboutNone: '节点不需要镜像仓库：离线包中的镜像都会导入节点。',
    removesEarlier: 'master 上现有的镜像仓库将在下次部署时停止，并连同镜像一起删除。',
    practice: ({ address, project, user, password }: PracticeRegistry) =>
      `演练模式中只有一个镜像仓库：${address}，HTTP（不加密），项目 ${project}，机器人账号 ${user}，密码 ${password}。演练主机无法访问其他地址。`,
    address: '地址',
    addressHint: '名称或 IP 地址，不含 https://',
    port: '端口',
    project: '项目',
    projectHint: '镜像保留原名：registry.k8s.io/pause 对应“项目名/pause”',
    trust: '连接方式',
    trusts: { hosts: 'HTTPS，主机已信任其 CA', ca: 'HTTPS，另行提供 CA 证书', none: 'HTTP，不加密' },
    ca: 'CA 证书（PEM）',
    caFile: '从文件读取证书…',
    tokenHost: '令牌服务',
    tokenHostHint: '仅当令牌由另一台主机签发时填写，如 GitLab。登录信息会发送给该主机。',
    plainHttp: '传输不加密：网络路径上的任何人都能获取密码和镜像内容，并能篡改镜像。仅当镜像仓库不支持 TLS 时使用。',
    user: '机器人账号',
    userHint: '例如 robot$barque；允许匿名访问时可留空。需要拉取权限，检查时还需要推送权限',
    passwordMissing: '缺少机器人账号的密码',
  },
});
