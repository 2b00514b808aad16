import { expect, it } from 'vitest';
import { recognised } from '../recognised.fixture.ts';

it('is not recognised in every rejected connection', () => {
  const log =
    '{"level":"warn","caller":"embed/config_logging.go:169","msg":"rejected connection","remote-addr":"172.25.143.104:40124","server-name":"m1","error":"remote error: tls: bad certificate"}';
  expect(recognised(log)).toEqual(['etcd-certificate-refused']);
  expect(recognised('{"level":"warn","msg":"rejected connection","remote-addr":"10.0.0.12:40124","error":"EOF"}')).not.toContain(
    'etcd-certificate-refused',
  );
});
