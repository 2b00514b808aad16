import { expect, test } from 'vitest';
import { newKeyPair } from '../../ssh/ssh-key-pair.ts';
import { isPlainUser, renderTransferList, renderKnownHosts, renderSshConfig } from './relay-files.ts';

const hop = { user: 'ops', address: '10.0.0.12', port: 2222, hostKeys: [] };

test('the SSH configuration for host-to-host blob transfers never prompts, checks the host key strictly and uses a single identity', () => {
  const config = renderSshConfig(hop, '/run/barque/relay.1');
  for (const line of [
    'HostName 10.0.0.12',
    'Port 2222',
    'User ops',
    'BatchMode yes',
    'StrictHostKeyChecking yes',
    'IdentitiesOnly yes',
  ])
    expect(config).toContain(`  ${line}\n`);
  expect(config).toContain('UserKnownHostsFile /run/barque/relay.1/known_hosts\n');
});

test('known_hosts for a host-to-host blob transfer contains only well-formed keys of the receiving host', () => {
  const [type = '', key = ''] = newKeyPair().public.split(' ');
  const hostKeys = [`${type} ${key} root@m2`, 'ssh-rsa nonsense', `ssh-rsa ${key}`, '@cert-authority *'];
  expect(renderKnownHosts({ hostKeys })).toBe(`next ${type} ${key}\n`);
});

test.each([
  ['ops', true],
  ['svc.deploy@corp', true],
  ['CORP\\ops', false],
  ['%u', false],
  ['a,user=root', false],
  ['-oProxyCommand=x', false],
])('accepts the SSH user name %s for host-to-host blob transfers: %s', (user, isAllowed) => {
  expect(isPlainUser(user)).toBe(isAllowed);
});

test('the list for a host-to-host transfer has one line for each blob', () => {
  const item = { digest: 'sha256:ab', from: 3, size: 9, source: 'wire', shouldStore: true, shouldForward: false } as const;
  expect(renderTransferList([item, { ...item, source: 'store', shouldStore: false, shouldForward: true }])).toBe(
    'ab 3 9 wire take end\nab 3 9 store pass on\n',
  );
});
