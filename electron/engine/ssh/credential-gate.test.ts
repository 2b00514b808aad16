import { describe, expect, it } from 'vitest';
import { CredentialGate, type Credential } from './credential-gate.ts';
import { problemOf } from './ssh-server.fixture.ts';

const credential: Credential = { use: 'login', user: 'ops', kind: 'password', secret: 'login' };
const neverAborted = new AbortController().signal;

describe('CredentialGate', () => {
  it('lets one host try a credential, and the others continue together once it was accepted', async () => {
    const gate = new CredentialGate();
    const order: string[] = [];
    const first = await gate.enter(credential, 'm1', neverAborted);
    const others = ['m2', 'm3'].map((host) => gate.enter(credential, host, neverAborted).then(() => order.push(host)));
    order.push('m1 accepted');
    first.settle('accepted');
    await Promise.all(others);
    expect(order[0]).toBe('m1 accepted');
  });

  it('blocks all other hosts if the first refused the credential, and names that host', async () => {
    const gate = new CredentialGate();
    const first = await gate.enter(credential, 'm1', neverAborted);
    const others = ['m2', 'm3'].map((host) => problemOf(gate.enter(credential, host, neverAborted)));
    first.settle('refused');
    for (const p of await Promise.all(others)) {
      expect(p).toMatchObject({ code: 'ssh.credential-refused', params: { refusedBy: 'm1' } });
    }
    // Not even again on the same host.
    expect((await problemOf(gate.enter(credential, 'm1', neverAborted))).code).toBe('ssh.credential-refused');
  });

  it('lets the next host try the credential alone if the first did not answer', async () => {
    const gate = new CredentialGate();
    const first = await gate.enter(credential, 'm1', neverAborted);
    const second = gate.enter(credential, 'm2', neverAborted);
    const third = problemOf(gate.enter(credential, 'm3', neverAborted));
    first.settle('inconclusive');
    (await second).settle('refused');
    expect((await third).params).toMatchObject({ refusedBy: 'm2' });
  });

  it('lets the other hosts try without the credential if the first host did not ask for it', async () => {
    const gate = new CredentialGate();
    const first = await gate.enter(credential, 'm1', neverAborted);
    const others = ['m2', 'm3'].map((host) => gate.enter(credential, host, neverAborted));
    first.settle('not-prompted');
    expect((await Promise.all(others)).map(({ tryWithoutCredential: tryWithout }) => tryWithout)).toEqual([true, true]);
    // hosts that do prompt for it still try one at a time
    const prompting = await gate.enter(credential, 'm2', neverAborted, true);
    const alsoPrompting = problemOf(gate.enter(credential, 'm3', neverAborted, true));
    prompting.settle('refused');
    expect((await alsoPrompting).params).toMatchObject({ refusedBy: 'm2' });
  });

  it('tries only once on a host that refuses a credential that others accept', async () => {
    const gate = new CredentialGate();
    (await gate.enter(credential, 'm1', neverAborted)).settle('accepted');
    const first = await gate.enter(credential, 'm2', neverAborted);
    const second = problemOf(gate.enter(credential, 'm2', neverAborted));
    first.settle('refused');
    expect((await second).params).toMatchObject({ refusedBy: 'm2' });
    await expect(gate.enter(credential, 'm3', neverAborted)).resolves.toBeDefined();
  });

  it('distinguishes users, secrets and purposes', async () => {
    const gate = new CredentialGate();
    (await gate.enter(credential, 'm1', neverAborted)).settle('refused');
    for (const other of [
      { user: 'root' },
      { secret: 'other' },
      { use: 'become' as const },
      { kind: 'keyboard-interactive' as const },
    ]) {
      await expect(gate.enter({ ...credential, ...other }, 'm1', neverAborted)).resolves.toBeDefined();
    }
  });

  it.each(['key', 'agent'] as const)(
    'lets every host try %s authentication independently, since it cannot lock an account',
    async (kind) => {
      const gate = new CredentialGate();
      const first = await gate.enter({ ...credential, kind }, 'm1', neverAborted);
      const second = await gate.enter({ ...credential, kind }, 'm2', neverAborted);
      second.settle('refused');
      first.settle('refused');
      await expect(gate.enter({ ...credential, kind }, 'm3', neverAborted)).resolves.toMatchObject({ waited: false });
      await expect(gate.enter({ ...credential, kind }, 'm2', neverAborted)).resolves.toMatchObject({ waited: false });
    },
  );

  it('stops waiting when aborted, and counts only the first outcome of an attempt', async () => {
    const gate = new CredentialGate();
    const abort = new AbortController();
    const first = await gate.enter(credential, 'm1', neverAborted);
    const waiting = gate.enter(credential, 'm2', abort.signal);
    abort.abort(new Error('enough'));
    await expect(waiting).rejects.toThrow('enough');
    first.settle('accepted');
    first.settle('refused');
    await expect(gate.enter(credential, 'm3', neverAborted)).resolves.toBeDefined();
  });
});
