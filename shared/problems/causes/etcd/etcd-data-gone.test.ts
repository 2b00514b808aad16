import { expect, it } from 'vitest';
import { recognised } from '../recognised.fixture.ts';

it('names the member', () => {
  const log =
    '{"level":"fatal","ts":"2024-03-31T06:04:27.129434Z","caller":"etcdmain/etcd.go:204","msg":"discovery failed","error":"member 21cdb8e5d2d72088 has already been bootstrapped"}';
  expect(recognised(log)).toEqual(['etcd-data-gone', '21cdb8e5d2d72088']);
  expect(
    recognised('{"level":"info","msg":"server has been already initialized","data-dir":"/var/lib/etcd","dir-type":"member"}'),
  ).not.toContain('etcd-data-gone');
});
