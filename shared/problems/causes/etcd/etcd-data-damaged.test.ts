import { expect, it } from 'vitest';
import { recognised } from '../recognised.fixture.ts';

it('is recognised in old and new versions', () => {
  const log = 'etcdserver: read wal error (walpb: crc mismatch) and cannot be repaired';
  expect(recognised(log)).toEqual(['etcd-data-damaged']);
  expect(
    recognised(
      '{"level":"fatal","msg":"discovery failed","error":"wal: max entry size limit exceeded, recBytes: 8060, fileSize(23445504) - offset(23444536) - padBytes(4) = entryLimit(964)"}',
    )[0],
  ).toBe('etcd-data-damaged');
  expect(recognised('{"level":"info","msg":"created a new WAL segment","path":"/var/lib/etcd/member/wal/x.wal"}')).not.toContain(
    'etcd-data-damaged',
  );
});
