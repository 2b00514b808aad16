import { describe, expect, test } from 'vitest';
import { disableBootSwap, failsOnSwap, listBootSwapEntries, parseSwapUnits } from './swap.ts';

describe('a line of /etc/fstab', () => {
  test.each([
    ['UUID=1\tnone\tswap\tsw 0 0', 'UUID=1\tnone\tswap\tsw,noauto,x-barque.disabled 0 0'],
    ['  /swap.img none swap', '  /swap.img none swap defaults,noauto,x-barque.disabled'],
    ['/dev/noauto swap swap noauto,auto', '/dev/noauto swap swap noauto,auto,noauto,x-barque.disabled'],
  ])('that turns swap on stays, with noauto: %j', (before, after) => {
    expect(listBootSwapEntries(before)).toHaveLength(1);
    expect(disableBootSwap(`${before}\n`, [])).toEqual({ fstab: `${after}\n`, masks: [] });
    expect(listBootSwapEntries(after)).toEqual([]);
  });

  test.each(['/dev/b none swap sw,noauto 0 0', ' # /dev/b none swap sw', '#/dev/b none swap sw', '/dev/a /swap swapfs x 0 0'])(
    'that does not is left alone: %j',
    (line) => {
      expect(listBootSwapEntries(line)).toEqual([]);
      expect(disableBootSwap(line, []).fstab).toBe(line);
    },
  );
});

describe('a GPT swap partition', () => {
  const partition = { name: 'dev-vda3.swap', partition: '/dev/vda3' };
  const loaded =
    'What=/dev/vda3\nId=dev-vda3.swap\nDocumentation="man:systemd-gpt-auto-generator(8)"\nLoadState=loaded\n' +
    'FragmentPath=/run/systemd/generator.late/dev-vda3.swap\n';
  const found = 'Generator=finished\n\nPartition=dev-vda3.swap\nWhat=/dev/vda3\n';

  test('counts if the generator finds it now, whatever systemd has loaded', () => {
    expect(parseSwapUnits(found)).toEqual([partition]);
    expect(parseSwapUnits(`${loaded}\n${found}`)).toEqual([partition]);
    expect(parseSwapUnits(`${loaded}\nGenerator=finished\n`)).toEqual([]);
  });

  test('counts by its loaded unit if the generator could not be run', () => {
    expect(parseSwapUnits(loaded)).toEqual([partition]);
  });

  test('does not count if swap.target is masked', () => {
    expect(parseSwapUnits(`Id=swap.target\nLoadState=masked\n\n${loaded}\n${found}`)).toEqual([]);
  });

  test('gets an entry with noauto, and is masked only if the generator ignores the entries', () => {
    expect(disableBootSwap('/dev/a / xfs defaults', [partition, { name: 'dev-zram0.swap' }])).toEqual({
      fstab: '/dev/a / xfs defaults\n/dev/vda3 none swap noauto,x-barque.added 0 0\n',
      masks: ['dev-zram0.swap'],
    });
    const fstab = '/dev/vda3 none swap noauto 0 0\n';
    expect(disableBootSwap(fstab, [partition])).toEqual({ fstab, masks: ['dev-vda3.swap'] });
  });
});

test('a service that sets up swap counts only if it is enabled', () => {
  const service = (state: string) => parseSwapUnits(`Id=zramswap.service\nLoadState=loaded\nUnitFileState=${state}\n`);
  expect(['enabled', 'disabled', 'masked', ''].map(service)).toEqual([[{ name: 'zramswap.service' }], [], [], []]);
});

test.each([
  [[], undefined, true],
  [[], { failSwapOn: false }, false],
  [['true'], { failSwapOn: false }, true],
  [['0'], { failSwapOn: true }, false],
  [['false', ''], {}, true],
])('a kubelet with --fail-swap-on %j and the configuration %j fails on swap: %s', (values, configuration, fails) => {
  const flags = values.map((value) => ['fail-swap-on', value] as const);
  expect(failsOnSwap(flags, configuration)).toBe(fails);
});
