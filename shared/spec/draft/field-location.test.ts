import { expect, test } from 'vitest';
import { findChangePolicy } from '../../cluster/mutability.ts';
import { pathOfField } from './field-location.ts';

test.each([
  ['extraSans', 'apiServer.extraSans'],
  ['etcdSans', 'etcd.extraSans'],
  ['certificates.leaves', 'certificates.validity.leaves'],
  ['network.backend', 'network.plugin.backend'],
  ['addressPool', 'applications'],
  ['certificates.authorities', 'never'],
  ['network.dnsDomain', 'never'],
  ['podNetwork', 'not-yet'],
])('the form field %s follows the change policy of the spec setting %s', (field, rule) => {
  expect(findChangePolicy({ path: pathOfField(field), node: undefined })).toBe(rule);
});
