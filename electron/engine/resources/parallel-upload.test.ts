import { expect, it } from 'vitest';
import { ProblemError, problem } from '../../../shared/problems/problem.ts';
import type { NodeRequest } from '../node/request.ts';
import type { Node } from '../node/node.ts';
import { uploadBlob } from '../node/verbs.ts';
import { uploadInParallel } from './parallel-upload.ts';

const { signal } = new AbortController();
const digestOf = (size: number): string => `sha256:${String(size).padStart(64, '0')}`;
const uploadRequest = (size: number): NodeRequest<void> =>
  uploadBlob(digestOf(size), 'none', {
    size,
    async *open() {
      yield await Promise.resolve(Buffer.alloc(size));
    },
  });

/** A host that records the sizes of the payloads in each exchange. */
function recordingNode(answer: () => Promise<void> = () => Promise.resolve()) {
  const exchanges: number[][] = [];
  const request: Node['request'] = async (requests) => {
    exchanges.push(requests.map(({ payload }) => payload?.size ?? 0));
    await answer();
    throw new ProblemError(problem('node.malformed', { verb: 'blob' }, { host: 'm1' }));
  };
  return { request, exchanges };
}

it('a parallel upload sends every payload once, and about the same amount in each channel', async () => {
  const node = recordingNode();
  await expect(uploadInParallel(node, [10, 60, 20, 50, 5].map(uploadRequest), signal)).rejects.toThrow(ProblemError);
  expect(node.exchanges).toEqual([
    [60, 10, 5],
    [50, 20],
  ]);
});

it('a parallel upload uses both SSH channels at the same time', async () => {
  let both = () => {};
  const together = new Promise<void>((resolve) => (both = resolve));
  const node = recordingNode(() => {
    if (node.exchanges.length === 2) both();
    return together;
  });
  await expect(uploadInParallel(node, [1, 2].map(uploadRequest), signal)).rejects.toThrow(ProblemError);
});

it('a parallel upload does nothing without payloads', async () => {
  const node = recordingNode();
  await uploadInParallel(node, [], signal);
  expect(node.exchanges).toEqual([]);
});

it('a parallel upload reports the errors of both SSH channels', async () => {
  const failed = await uploadInParallel(recordingNode(), [1, 2].map(uploadRequest), signal).catch((error: unknown) => error);
  expect(failed).toMatchObject({ problems: [{ host: 'm1' }, { host: 'm1' }] });
});
