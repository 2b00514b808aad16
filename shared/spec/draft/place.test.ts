import { expect, test } from 'vitest';
import { changeableOf } from '../../cluster/changeable.ts';
import { pathOfField } from './place.ts';

test.each([
  ['extraSans', 'apiServer.extraSans'],
  ['etcdSans', 'etcd.extraSans'],
  ['certificates.leaves', 'certificates.validity.leaves'],
  ['network.backend', 'network.plugin.backend'],
  ['addressPool', 'applications'],
  ['certificates.authorities', 'never'],
  ['network.dnsDomain', 'never'],
  ['podNetwork', 'not-yet'],
])('the field %s has the mutability of its spec setting: %s', (field, rule) => {
  expect(changeableOf({ path: pathOfField(field), node: undefined })).toBe(rule);
});
