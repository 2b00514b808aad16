import { expect, test } from 'vitest';
import { diagnoseInput } from './input-mistakes.ts';

test.each([
  ['address', 'https://10.0.0.5', { kind: 'extra-part', part: 'https://' }],
  ['address', '10.0.0.5:6443', { kind: 'extra-part', part: ':6443' }],
  ['address', '10.0.0.5/24', { kind: 'extra-part', part: '/24' }],
  ['addressOrName', 'harbor.corp/k8s', { kind: 'extra-part', part: '/k8s' }],
  ['address', 'fd00::5', { kind: 'ipv6' }],
  ['addressOrName', '[fd00::5]:443', { kind: 'ipv6' }],
  ['addressOrName', '10.0.0.300', { kind: 'numbers' }],
  ['dnsName', 'API.corp', { kind: 'capitals' }],
  ['dnsName', '集群.cn', { kind: 'characters' }],
  ['dnsName', 'a_b', { kind: 'characters' }],
  ['cidr', '10.244.0.0', { kind: 'no-prefix' }],
  ['cidr', '10.244.1.5/16', { kind: 'host-bits', suggestion: '10.244.0.0/16' }],
  ['cidr', 'fd00::/64', { kind: 'ipv6' }],
  ['cidr', '10.244.0.0/33', undefined],
  ['path', '/', { kind: 'whole-disk' }],
  ['path', 'data', { kind: 'relative' }],
  ['path', '~/data', { kind: 'relative' }],
  ['path', 'D:\\data', { kind: 'relative' }],
  ['path', '/data/../etc', { kind: 'dots' }],
  ['path', '/my data', { kind: 'characters' }],
  ['path', '/数据', { kind: 'characters' }],
  ['portRange', '32767-30000', { kind: 'reversed', suggestion: '30000-32767' }],
  ['portRange', '30000', undefined],
  ['port', '0', undefined],
] as const)('diagnoses the invalid %s %s', (format, value, mistake) => {
  expect(diagnoseInput(format, value)).toEqual(mistake);
});
