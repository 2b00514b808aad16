import { kind } from './define.ts';

/** Problems with sending a notification when a run ends. They never change the run's result. */
export const notifyProblems = {
  'notify.not-sent': kind<{ host: string; reason: string }>({
    retry: true,
    en: ({ host, reason }) => ({
      what: 'The webhook did not accept the notification',
      found: `${host}: ${reason}`,
      expected: 'a success response within 10 seconds',
      remedies: [
        'Copy the complete webhook URL again',
        'For DingTalk, add `Barque` as a custom keyword in the bot’s security settings',
        'Check that this machine can reach the webhook’s host',
      ],
    }),
    zh: ({ host, reason }) => ({
      what: '通知未被接收',
      found: `${host}：${reason}`,
      expected: '十秒内应答消息已接收',
      remedies: ['重新复制完整的 Webhook 地址', '钉钉机器人的安全设置请使用自定义关键词 `Barque`', '检查本机能否访问该服务'],
    }),
  }),
  'notify.no-address': kind<Record<string, never>>({
    retry: false,
    en: () => ({
      what: 'No webhook is set for this cluster',
      found: 'no webhook URL',
      expected: 'the https webhook URL of a WeCom, DingTalk or Feishu bot',
      remedies: ['Enter the webhook URL and save it'],
    }),
    zh: () => ({
      what: '此集群未设置 Webhook',
      found: '无地址',
      expected: 'https 地址，即企业微信、钉钉或飞书机器人的 Webhook 地址',
      remedies: ['填写并保存 Webhook 地址'],
    }),
  }),
};
