import { setImmediate } from 'node:timers/promises';
import { expect, test } from 'vitest';
import { slots } from './slots.ts';

test('a freed slot goes to who has waited longest, and freeing it twice makes no second one', async () => {
  const take = slots(1);
  const free = await take();
  const served: string[] = [];
  for (const name of ['a', 'b']) void take().then(() => served.push(name));
  await setImmediate();
  expect(served).toEqual([]);
  free();
  free();
  await setImmediate();
  expect(served).toEqual(['a']);
});
