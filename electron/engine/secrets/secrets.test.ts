import { describe, expect, it } from 'vitest';
import { problem, ProblemError } from '../../../shared/problems/problem.ts';
import { Secrets } from './secrets.ts';

const signal = new AbortController().signal;
const vault = (content: Record<string, string>) => ({ get: (name: string) => Promise.resolve(content[name]) });

describe('Secrets', () => {
  it('prefers provided secrets to those in the vault, and does not prompt if either exists', async () => {
    const ask = () => Promise.reject(new Error('asked'));
    const secrets = new Secrets(new Map([['a', 'given-a']]), vault({ a: 'kept-a', b: 'kept-b' }), ask, signal);
    expect([await secrets.get('a'), await secrets.get('b')]).toEqual(['given-a', 'kept-b']);
    expect([...secrets.valuesToMask]).toEqual(['given-a', 'kept-b']);
  });

  it('reports a missing secret if it cannot prompt', async () => {
    const secrets = new Secrets(new Map(), vault({}), undefined, signal);
    await expect(secrets.get('ssh-password')).rejects.toEqual(
      new ProblemError(problem('secrets.missing', { name: 'ssh-password' })),
    );
  });

  it('prompts once per secret, one prompt at a time, however many hosts need it', async () => {
    const prompted: string[] = [];
    let open = 0;
    const ask = async (name: string) => {
      prompted.push(name);
      expect(++open).toBe(1);
      await new Promise(setImmediate);
      open -= 1;
      return `${name}-typed`;
    };
    const secrets = new Secrets(new Map(), vault({}), ask, signal);
    const answers = await Promise.all(['a', 'b', 'a', 'b', 'a'].map(secrets.get));
    expect(answers).toEqual(['a-typed', 'b-typed', 'a-typed', 'b-typed', 'a-typed']);
    expect(prompted).toEqual(['a', 'b']);
    expect(secrets.valuesToMask).toEqual(new Set(['a-typed', 'b-typed']));
  });

  it('never returns a key of the cluster, whatever name a spec uses for its password', async () => {
    const secrets = new Secrets(new Map(), vault({ 'pki.kubernetes-ca.key': 'the key' }), undefined, signal);
    await expect(secrets.get('pki.kubernetes-ca.key')).rejects.toThrow('secrets.missing');
  });

  it('reads the vault once for each secret, however many hosts need it', async () => {
    let calls = 0;
    const counted = { get: () => Promise.resolve(`kept-${++calls}`) };
    const secrets = new Secrets(new Map(), counted, undefined, signal);
    expect(await Promise.all(['a', 'a', 'b'].map(secrets.get))).toEqual(['kept-1', 'kept-1', 'kept-2']);
  });

  it('prompts again after an interrupted prompt', async () => {
    let calls = 0;
    const ask = () => (++calls === 1 ? Promise.reject(new Error('interrupted')) : Promise.resolve('typed'));
    const secrets = new Secrets(new Map(), vault({}), ask, signal);
    await expect(secrets.get('a')).rejects.toThrow('interrupted');
    expect(await secrets.get('a')).toBe('typed');
  });
});
