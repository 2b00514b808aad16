import { describe, expect, test } from 'vitest';
import { explain, problem } from './problem.ts';
import { waitingFor, describeWaiting } from '../operations/run/waiting.ts';
import { unmet, describeUnmetCondition } from './unmet.ts';

describe('the reasons why a health check has not passed', () => {
  test('are translated when they are shown', () => {
    expect(describeUnmetCondition(unmet('not-ready', 'kube-apiserver'), 'en')).toBe('kube-apiserver is not ready');
    expect(describeUnmetCondition(unmet('not-ready', 'kube-apiserver'), 'zh')).toBe('kube-apiserver 未就绪');
    expect(describeUnmetCondition(unmet('unreached', 'proof-x 10.0.0.2 service'), 'en')).toBe(
      'proof-x cannot reach 10.0.0.2 service',
    );
    expect(describeUnmetCondition(unmet('not-served', 'm1: x509: unknown authority'), 'zh')).toBe(
      '未提供服务：m1: x509: unknown authority',
    );
  });

  test('stay unchanged if they are names or output of a program', () => {
    for (const text of ['w1', 'error: timed out', 'https://10.0.0.2:2379', 'constructor: x', 'toString: ', ': ', ''])
      expect([describeUnmetCondition(text, 'en'), describeUnmetCondition(text, 'zh')]).toEqual([text, text]);
  });

  test('are joined into one text for a waiting step and for a failed health check', () => {
    const all = [unmet('etcd-members', '2/3'), 'w1'];
    expect(describeWaiting(waitingFor(all), 'en')).toBe('2/3 etcd members, w1');
    expect(describeWaiting(waitingFor(all), 'zh')).toBe('etcd 成员 2/3、w1');
    expect(explain(problem('proof.failed', { proof: 'etcd-quorum', amiss: all, seconds: 30 }), 'zh').found).toBe(
      '30 秒后仍异常：etcd 成员 2/3、w1',
    );
  });
});
