import { expect, it } from 'vitest';
import { recognised } from '../recognised.fixture.ts';

it.each([
  [
    'error execution phase control-plane-join/etcd: error creating local etcd static pod manifest file: etcdserver: can only promote a learner member which is in sync with leader',
    [],
  ],
  [
    'error: error execution phase etcd-join: error creating local etcd static pod manifest file: etcdserver: can only promote a learner member which is in sync with leader',
    [],
  ],
])('is the error with which kubeadm ends: %s', (line, named) => {
  expect(recognised(line)).toEqual(['etcd-learner-stuck', ...named]);
});

it.each([
  '{"level":"warn","logger":"etcd-client","msg":"retrying of unary invoker failed","error":"rpc error: code = FailedPrecondition desc = etcdserver: can only promote a learner member which is in sync with leader"}',
])('is not the warning of a join that goes on: %s', (line) => {
  expect(recognised(line)).not.toContain('etcd-learner-stuck');
});
