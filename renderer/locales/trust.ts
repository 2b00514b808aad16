import { dictionary } from './dictionary.ts';

const en = {
  signature: 'Signature',
  unsigned: 'Not signed',
  unsignedLead:
    'The bundle’s origin cannot be verified. This blocks the deployment until you accept the risk and enter your name.',
  practice: 'A practice bundle needs no signature.',
  trusted: 'trusted',
  untrusted: 'not trusted',
  untrustedLead: 'The signature is valid, but you do not trust this key yet. The deployment is blocked until you trust it.',
  trustedLead: 'The bundle’s manifest is signed with a trusted key. Every file is verified against the manifest.',
  trust: 'Trust this key…',
  trustTitle: 'Trust this key?',
  trustTitleLead:
    'This computer will accept every bundle that is signed with this key. Verify the key with the bundle’s publisher through another channel, for example by phone or against the publisher’s .pub file.',
  compared: 'I have compared every character: this key belongs to our bundle publisher.',
  trustNow: 'Trust',
  manage: 'Trusted keys…',

  keys: 'Trusted keys',
  keysLead: (file: string) => `This computer accepts bundles that are signed with one of these keys. The list is in ${file}.`,
  none: 'No key yet',
  noneLead: 'On the computer at the site, add your bundle publisher’s .pub file.',
  add: 'Add a key…',
  choose: 'Public key (.pub)',
  remove: (key: string) => `Stop trusting ${key}`,
};

/** Signatures of bundles, and the keys that the user trusts. */
export const trustMessages = dictionary({
  en,
  zh: {
    signature: '签名',
    unsigned: '没有签名',
    unsignedLead: '无法确认该离线包由谁制作。检查会将其列为阻断项，须由负责人填写姓名并接受后才能部署。',
    practice: '演练离线包无需签名。',
    trusted: '已信任',
    untrusted: '未信任',
    untrustedLead: '签名有效，但您尚未信任该密钥。在信任之前，检查会将其列为阻断项。',
    trustedLead: '离线包的文件清单由受信任的密钥签名，每个文件都会与该清单比对。',
    trust: '信任该密钥…',
    trustTitle: '信任该密钥？',
    trustTitleLead:
      '今后本机将接受该密钥的持有者签名的离线包。请通过离线包以外的途径（例如电话，或对方的 .pub 文件）与制作者核对该密钥。',
    compared: '我已逐字符核对：这是我方离线包制作者的密钥。',
    trustNow: '信任',
    manage: '受信任的密钥…',

    keys: '受信任的密钥',
    keysLead: (file) => `本机接受由其中任一密钥签名的离线包。密钥列表保存在 ${file}。`,
    none: '还没有密钥',
    noneLead: '在现场的计算机上，添加离线包制作者的 .pub 文件。',
    add: '添加密钥…',
    choose: '公钥（.pub）',
    remove: (key) => `不再信任 ${key}`,
  },
});
