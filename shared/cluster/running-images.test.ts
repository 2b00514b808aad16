import { expect, test } from 'vitest';
import { parseRunningImages } from './running-images.ts';

test('returns each image once, fully qualified and without its digest', () => {
  const answer = `ghcr.io/a/plugin:v1 ghcr.io/a/plugin:v1 ghcr.io/a/flannel:v2@sha256:${'0'.repeat(64)}\n own/b:1\n`;
  expect(parseRunningImages(answer)).toEqual(['ghcr.io/a/plugin:v1', 'ghcr.io/a/flannel:v2', 'docker.io/own/b:1']);
});

test.each(['', ' \n ', '$(x) \u001b[31m'])('finds no image in %j', (answer) => {
  expect(parseRunningImages(answer)).toEqual([]);
});
