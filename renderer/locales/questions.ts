import { dictionary } from './dictionary.ts';

/** Questions while hosts connect: unknown host keys and login prompts. */
export const questionMessages = dictionary({
  en: {
    moreHosts: (n: number) => (n === 1 ? 'One more host is connecting…' : `${n} more hosts are connecting…`),
    trustTitle: (n: number) => (n === 1 ? 'Is this the right host?' : `Are these the right ${n} hosts?`),
    trustLead:
      'This is the first connection. Compare the fingerprint with the one on the host’s console (`ssh-keygen -lf /etc/ssh/ssh_host_ed25519_key.pub`). After you accept this key, Barque rejects any other key from the host.',
    host: 'Host',
    address: 'Address',
    fingerprint: 'Fingerprint',
    accept: 'Accept',
    acceptAll: (n: number) => `Accept all ${n}`,
    decline: 'Decline',
    promptsTitle: (host: string) => `Login prompt from ${host}`,
    answer: 'Answer',
  },
  zh: {
    moreHosts: (n: number) => `还有 ${n} 台主机正在连接…`,
    trustTitle: (n) => (n === 1 ? '确认主机身份' : `确认 ${n} 台主机的身份`),
    trustLead:
      '这是首次连接。请与主机自身显示的指纹核对（`ssh-keygen -lf /etc/ssh/ssh_host_ed25519_key.pub`）。接受之后，如果密钥改变，将拒绝连接。',
    host: '主机',
    address: '地址',
    fingerprint: '指纹',
    accept: '接受',
    acceptAll: (n) => `全部接受（${n}）`,
    decline: '拒绝',
    promptsTitle: (host) => `${host} 要求输入`,
    answer: '提交',
  },
});
