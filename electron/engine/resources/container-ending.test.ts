import fc from 'fast-check';
import { expect, test } from 'vitest';
import { stopPolicyOf } from './container-ending.ts';

const id = 'a'.repeat(64);
const answerOf = (metadata: unknown, key = 'io.cri-containerd.container.metadata') =>
  JSON.stringify({
    ID: id,
    Labels: { 'io.kubernetes.pod.name': 'db-0' },
    Extensions: { [key]: { type_url: key, value: Buffer.from(JSON.stringify(metadata)).toString('base64') } },
  });
const noteOf = (StopSignal: string, grace: string) => ({
  Version: 'v1',
  Metadata: { StopSignal, Config: { annotations: { 'io.kubernetes.pod.terminationGracePeriod': grace } } },
});

test('a container is ended by the signal of its image, in the time that its pod asks for', () => {
  const wanted = { name: 'db-0', signal: 'SIGINT', seconds: 120 };
  expect(stopPolicyOf(id, answerOf(noteOf('SIGINT', '120')))).toEqual(wanted);
  expect(stopPolicyOf(id, answerOf(noteOf('SIGINT', '120'), 'io.containerd.cri.container.metadata'))).toEqual(wanted);
});

test('nobody waits for days', () => {
  expect(stopPolicyOf(id, answerOf(noteOf('SIGTERM', '86400'))).seconds).toBe(600);
});

test('whatever the answer is, the signal is a signal, and the time has an end', () => {
  const usual = { name: 'aaaaaaaaaaaa', signal: 'SIGTERM', seconds: 30 };
  expect(stopPolicyOf(id, '')).toEqual(usual);
  const answers = fc.oneof(
    fc.string(),
    fc.json(),
    fc.tuple(fc.string(), fc.string()).map(([a, b]) => answerOf(noteOf(a, b))),
  );
  fc.assert(
    fc.property(answers, (answer) => {
      const { name, signal, seconds } = stopPolicyOf(id, answer);
      expect(name).toMatch(/^[a-z0-9][a-z0-9.-]*$/);
      expect(signal).toMatch(/^[A-Z0-9][A-Z0-9+-]*$/);
      expect(seconds).toBeGreaterThanOrEqual(0);
      expect(seconds).toBeLessThanOrEqual(600);
    }),
  );
});
