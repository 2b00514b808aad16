import { describe, expect, test } from 'vitest';
import { emptyDraft, emptyNode, noRegistry, type AccessDraft, type Draft, type RegistryDraft } from './draft.ts';
import { registrySecrets, secretNames } from './secret-names.ts';
import { draftToSpec } from './to-spec.ts';

const access = (change: Partial<AccessDraft>): AccessDraft => ({ ...emptyDraft('x').access, ...change });
const draftWith = (change: Partial<Draft>): Draft => ({
  ...emptyDraft('x'),
  kubernetes: '1.34.4',
  endpoint: { ...emptyDraft('x').endpoint, address: '10.0.0.5' },
  nodes: [{ ...emptyNode('n1'), name: 'm1', address: '10.0.0.11', roles: 'master' }],
  ...change,
});
const names = (change: Partial<Draft>) => secretNames(draftWith(change)).map(({ name }) => name);

describe('the secrets that a draft needs', () => {
  test.each<[string, Partial<AccessDraft>, string[]]>([
    ['a password', {}, ['ssh.password']],
    ['a key', { auth: 'key' }, ['ssh.key']],
    ['a key with a passphrase', { auth: 'key', passphrase: true }, ['ssh.key', 'ssh.passphrase']],
    ['an agent', { auth: 'agent' }, []],
    ['sudo with the same password', { become: 'sudo' }, ['ssh.password']],
    ['sudo with another password', { become: 'sudo', becomeSamePassword: false }, ['ssh.password', 'ssh.become']],
    ['a key and passwordless sudo', { auth: 'key', become: 'sudo' }, ['ssh.key']],
    ['a key and su, which always prompts', { auth: 'key', become: 'su' }, ['ssh.key', 'ssh.become']],
    [
      'a login with custom secret names',
      { become: 'sudo', becomeSamePassword: false, secrets: { login: 'ssh', become: 'root' } },
      ['ssh', 'root'],
    ],
  ])('have the names that the spec refers to when logging in with %s', (_, change, expected) => {
    expect(names({ access: access(change) })).toEqual(expected);
    // the spec refers to the same names
    const result = draftToSpec(draftWith({ access: access(change) }));
    const referenced = 'spec' in result ? JSON.stringify(result.spec.access).match(/(?<="(secret|passphrase)":")[^"]+/g) : null;
    expect(new Set(referenced)).toEqual(new Set(expected));
  });

  test('keep their names when a row is moved, renamed or given another address', () => {
    const nodeWithLogin = { ...emptyNode('n7'), name: 'a', address: '10.0.0.1', access: access({ user: 'ops' }) };
    const before = secretNames(draftWith({ nodes: [nodeWithLogin, emptyNode('n8')] }));
    const after = secretNames(draftWith({ nodes: [emptyNode('n8'), { ...nodeWithLogin, name: 'b', address: '10.0.0.2' }] }));
    expect(before).toEqual(after);
    expect(before.map(({ name }) => name)).toEqual(['ssh.password', 'node.n7.password']);
  });

  test('include a password for an external registry only if it needs a login', () => {
    const harbor: RegistryDraft = { ...noRegistry, kind: 'external', address: 'h', project: 'k', user: 'robot' };
    const namesWith = (change: Partial<RegistryDraft>) =>
      registrySecrets({ registry: { ...harbor, ...change } }).map(({ name }) => name);
    expect(namesWith({})).toEqual(['registry.password']);
    expect(namesWith({ secret: 'harbor' })).toEqual(['harbor']);
    expect([namesWith({ user: ' ' }), namesWith({ kind: 'cluster' }), namesWith({ kind: 'none' }), registrySecrets({})]).toEqual([
      [],
      [],
      [],
      [],
    ]);
  });

  test('omit the common login if no node uses it, and include the login of the bastion', () => {
    const nodeWithLogin = { ...emptyNode('n7'), access: access({ auth: 'agent' }) };
    const bastion = { address: '10.9.9.9', port: '', user: 'ops', auth: 'password' } as const;
    expect(names({ nodes: [nodeWithLogin], bastion })).toEqual(['bastion.password']);
  });
});
