import { expect, it } from 'vitest';
import { recognised } from '../recognised.fixture.ts';

it('names the component, if the message contains it', () => {
  const log = '[control-plane-check] kube-apiserver is not healthy after 4m0.000415s';
  expect(recognised(log)).toEqual(['control-plane-silent', 'kube-apiserver']);
  expect(recognised('Unfortunately, an error has occurred:\n\ttimed out waiting for the condition')[0]).toBe(
    'control-plane-silent',
  );
  expect(recognised('[control-plane-check] kube-apiserver is healthy after 3.5s')).not.toContain('control-plane-silent');
});
