import { EventEmitter } from 'node:events';
import { expect, it, vi } from 'vitest';
import { EngineProcess } from './engine-process.ts';

vi.mock('electron', () => ({
  utilityProcess: { fork: () => Object.assign(new EventEmitter(), { postMessage: () => undefined }) },
  safeStorage: { isEncryptionAvailable: () => false },
}));

function startEngine() {
  const calls: string[] = [];
  const engine = new EngineProcess(
    'engine.mjs',
    (busy) => calls.push(busy ? 'busy' : 'idle'),
    () => calls.push('prompt'),
  );
  return { engine, calls, child: engine.start() };
}

it('handles messages in order while their schema loads', async () => {
  const { child, calls } = startEngine();
  for (const message of [{ type: 'busy', busy: true }, { type: 'asked' }, { type: 'busy', busy: false }])
    child.emit('message', message);
  await vi.dynamicImportSettled();
  expect(calls).toEqual(['busy', 'prompt', 'idle']);
});

it('ignores a message of a process that has exited since', async () => {
  const { engine, child } = startEngine();
  child.emit('message', { type: 'busy', busy: true });
  child.emit('exit', 1);
  await vi.dynamicImportSettled();
  expect(engine.busy).toBe(false);
});
