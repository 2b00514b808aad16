import { expect, test } from 'vitest';
import { contractReference } from '../../build/contract-reference.ts';
import { contract } from '../../shared/contract/engine-api.ts';

const page = await contractReference();

test('the engine API reference lists every call and stream', () => {
  expect(Object.keys(contract).filter((name) => !page.includes(`\n### ${name}\n`))).toEqual([]);
});

test('the engine API reference includes the doc comment of a call', () => {
  expect(page).toMatch(/^### [a-z]+\.\w+\n\n(?!Request:)/m);
});
