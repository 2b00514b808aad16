import { expect, test } from 'vitest';
import { problem } from '../../../../shared/problems/problem.ts';
import { buildWebhookBody, notificationText, type RunNotification, detectService } from './message.ts';

const connectionLost = problem(
  'ssh.connection-lost',
  { address: '10.0.0.13', reason: 'closed' },
  { host: 'm3', evidence: ['a secret'] },
);
const notification: RunNotification = {
  cluster: 'prod',
  operation: 'deploy',
  outcome: 'failed',
  startedAt: 0,
  finishedAt: 14 * 60_000,
  problems: [connectionLost, connectionLost, connectionLost, connectionLost, connectionLost],
};

test('summarises a run in a few lines, with the first problems and their hosts', () => {
  const [title, first, ...rest] = notificationText(notification, 'en').split('\n');
  expect(title).toBe('Barque · prod: The deployment stopped (took 14 min)');
  expect(first).toMatch(/^- m3: /);
  expect(rest.at(-1)).toBe('- and 2 more');
  expect(notificationText({ ...notification, outcome: 'success', problems: [] }, 'zh')).toBe(
    'Barque · prod: 集群部署完成 (用时 14 分钟)',
  );
});

test('detects the service from the webhook’s hostname alone, and uses its message format', () => {
  const detect = (address: string) => detectService(new URL(address));
  expect(detect('https://qyapi.weixin.qq.com/cgi-bin/webhook/send?key=1')).toBe('wecom');
  expect(detect('https://oapi.dingtalk.com/robot/send?access_token=1')).toBe('dingtalk');
  expect(detect('https://open.feishu.cn/open-apis/bot/v2/hook/1')).toBe('feishu');
  expect(detect('https://example.com/open.feishu.cn')).toBe('json');
  expect(detect('https://evil-open.feishu.cn.example.com/')).toBe('json');
  expect(buildWebhookBody('wecom', 'text', notification)).toEqual({ msgtype: 'text', text: { content: 'text' } });
  expect(buildWebhookBody('feishu', 'text', notification)).toEqual({ msg_type: 'text', content: { text: 'text' } });
  const json = JSON.stringify(buildWebhookBody('json', 'text', notification));
  expect(json).toContain('"outcome":"failed"');
  expect(json).not.toContain('a secret');
});
