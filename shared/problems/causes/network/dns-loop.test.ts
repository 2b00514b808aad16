import { expect, it } from 'vitest';
import { recognised } from '../recognised.fixture.ts';

it('is recognised in old and new versions', () => {
  const log =
    '2019-04-17T00:18:44.486Z [FATAL] plugin/loop: Loop (127.0.0.1:34614 -> :53) detected for zone ".", see https://coredns.io/plugins/loop#troubleshooting. Query: "HINFO 6074102630077018525.5798689655824409358."';
  expect(recognised(log)).toEqual(['dns-loop']);
  expect(
    recognised(
      '2018/09/06 13:02:45 [FATAL] plugin/loop: Seen "HINFO IN 2050421060481615995.5620656063561519376." more than twice, loop detected',
    )[0],
  ).toBe('dns-loop');
  expect(recognised('[INFO] plugin/reload: Running configuration MD5 = 86e5222d14b17c8b907970f002198e96')).not.toContain(
    'dns-loop',
  );
});
