import { expect, it } from 'vitest';
import { recognised } from '../recognised.fixture.ts';

it('names the image; images that exist are not reported', () => {
  const log = 'Back-off pulling image "localhost:7439/app/waiter:1.0.4"';
  expect(recognised(log)).toEqual(['image-missing', 'localhost:7439/app/waiter:1.0.4']);
  expect(recognised('Container image "k8s.gcr.io/coredns/coredns:v1.8.0" already present on machine')).not.toContain(
    'image-missing',
  );
});
