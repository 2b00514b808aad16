import { expect, test } from 'vitest';
import { shortenEtcdLog } from './etcd-log.ts';

const head = '{"level":"warn","ts":"2026-03-31T06:04:27.129434Z","caller":"etcdmain/etcd.go:204"';

test.each([
  [
    `${head},"msg":"discovery failed","attempt":0,"error":"member count is unequal"}`,
    'discovery failed: member count is unequal',
  ],
  [`${head},"msg":"slow fdatasync","took":"1.2s"}`, 'slow fdatasync'],
  [`${head},"error":"wal: file not found"}`, 'wal: file not found'],
  [`m1: ${head},"msg":"a"}, ${head},"msg":"b"} Error: c`, 'm1: a, b Error: c'],
  [`${head},"msg":"a","error":"desc = \\"x {y\\"","peer":{"msg":"nested"},"stacktrace":"}"}`, 'a: desc = "x {y"'],
  [`${head},"msg":"a\\nproblem: forged"}`, 'a problem: forged'],
  [`${head},"msg":"a","error":"connection ref…`, 'a: connection ref…'],
  [`${head},"msg":"a","target":"etcd-endp…`, 'a …'],
])('%s is shortened to %s', (line, short) => {
  expect(shortenEtcdLog(line)).toBe(short);
});

test.each(['Error: context deadline exceeded', '{"msg":"of another program"}', `${head},"ms…`, `${head}}`])(
  '%s stays as it is',
  (line) => {
    expect(shortenEtcdLog(line)).toBe(line);
  },
);
