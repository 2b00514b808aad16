import { spawnSync } from 'node:child_process';
import { mkdir, mkdtemp, readFile, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, test } from 'vitest';
import { firewallPaths, firewalls, openScript } from '../../../../shared/components/firewall/resources.ts';

let dir: string;
beforeEach(async () => {
  dir = await mkdtemp(join(tmpdir(), 'barque-firewall-'));
  await mkdir(join(dir, 'etc'));
});
afterEach(async () => rm(dir, { recursive: true }));

const fakeBinary = (name: string, body: string) => writeFile(join(dir, name), `#!/bin/sh\n${body}\n`, { mode: 0o755 });
/** A shell line that logs each call of a fake binary. */
const logCall = `echo "\${0##*/} $*" >>'DIR/calls'`;
const calls = async () => (await readFile(join(dir, 'calls'), 'utf8').catch(() => '')).trim().split('\n').filter(Boolean);

async function runScript(id: string, rules: readonly string[], ...args: readonly string[]) {
  const script = openScript(firewalls.filter((one) => one.id === id))
    .replaceAll(firewallPaths.added, join(dir, 'added'))
    .replace(/^cd .*$/m, `cd '${dir}/etc' || exit`);
  await writeFile(join(dir, 'etc/rules'), rules.map((rule) => `${rule}\n`).join(''));
  await rm(join(dir, 'calls'), { force: true });
  const { status, stderr } = spawnSync('/bin/sh', ['-c', script, 'open', ...args], { env: { PATH: `${dir}:/usr/bin:/bin` } });
  expect(String(stderr)).toBe('');
  return { status, calls: (await calls()).filter((line) => !/ -S$| show | --list| --get| --state/.test(line)) };
}
const withCallLog = (body: string) => `${logCall.replace('DIR', dir)}\n${body}`;

describe('the firewall script with iptables', () => {
  const rule = 'tcp 2379 10.0.0.12/31';
  const comment = `--comment barque ${rule} -j ACCEPT`;
  beforeEach(() =>
    fakeBinary(
      'iptables',
      withCallLog(`cd '${dir}' && touch table
case $2 in
  -S) cat table ;;
  -I) printf '%s\\n' "-A INPUT -m comment --comment \\"\${*##*--comment }" | sed 's/ -j ACCEPT/" -j ACCEPT/' >>table ;;
  -D) rule="\${*##*--comment }"; grep -vF "\${rule% -j ACCEPT}" table >new; mv new table ;;
esac`),
    ),
  );

  test('adds a missing rule once, and removes it when it is no longer wanted', async () => {
    expect(await runScript('iptables', [rule], 'check')).toEqual({ status: 1, calls: [] });
    const added = `iptables -w -I INPUT -s 10.0.0.12/31 -p tcp --dport 2379 -m comment ${comment}`;
    expect(await runScript('iptables', [rule])).toEqual({ status: 0, calls: [added] });
    expect(await runScript('iptables', [rule], 'check')).toEqual({ status: 0, calls: [] });
    expect(await runScript('iptables', [rule])).toEqual({ status: 0, calls: [] });
    expect(await runScript('iptables', [])).toEqual({ status: 0, calls: [added.replace('-I', '-D')] });
    expect(await runScript('iptables', [])).toEqual({ status: 0, calls: [] });
  });

  test('allows VRRP by its protocol number, and forwards pod traffic', async () => {
    const { calls: added } = await runScript('iptables', [
      'vrrp - 10.0.0.12/31',
      'from - 10.244.0.0/16',
      'to - 10.244.0.0/16',
      'routed eth0 cni0',
    ]);
    expect(added.map((line) => line.replace(/ -m comment.*/, '')).sort()).toEqual([
      'iptables -w -I FORWARD -d 10.244.0.0/16',
      'iptables -w -I FORWARD -s 10.244.0.0/16',
      'iptables -w -I INPUT -s 10.0.0.12/31 -p 112',
    ]);
  });
});

test("the firewall script with ufw leaves the administrator's own rules alone", async () => {
  await fakeBinary('iptables', 'exit 0');
  await fakeBinary(
    'ufw',
    withCallLog(`[ "$1" != show ] || cat <<'X'
Added user rules (see 'ufw status' for running firewall):
ufw allow 22/tcp
ufw allow 6443/tcp
ufw allow from 10.0.0.12 to any port 2380 proto tcp comment 'barque'
ufw route allow from 10.244.0.0/16 comment 'barque'
X`),
  );
  const existing = ['tcp 6443 0.0.0.0/0', 'tcp 2380 10.0.0.12/32', 'from - 10.244.0.0/16'];
  expect(await runScript('ufw', existing)).toEqual({ status: 0, calls: [] });
  expect(await runScript('ufw', [...existing, 'tcp 2380 10.0.0.13/32', 'vrrp - 10.0.0.12/31', 'to - 10.244.0.0/16'])).toEqual({
    status: 0,
    calls: [
      'ufw allow from 10.0.0.13 to any port 2380 proto tcp comment barque',
      'ufw route allow to 10.244.0.0/16 comment barque',
      'ufw allow from 10.0.0.12/31 proto vrrp comment barque',
    ],
  });
  expect((await runScript('ufw', existing)).calls).toEqual([
    'ufw delete allow from 10.0.0.13 to any port 2380 proto tcp',
    'ufw route delete allow to 10.244.0.0/16',
    'ufw delete allow from 10.0.0.12/31 proto vrrp',
  ]);
});

describe('the firewall script with firewalld', () => {
  const richRule = (port: number) => `rule family="ipv4" source address="10.0.0.12/31" port port="${port}" protocol="tcp" accept`;
  const zone = (name: string, source: string, ...rules: string[]) =>
    [name, '  target: default', `  sources: ${source}`, '  rich rules: ', ...rules.map((rule) => `\t${rule}`), ''].join('\n');
  beforeEach(() =>
    fakeBinary(
      'firewall-cmd',
      withCallLog(`case $* in
  --get-default-zone) echo public ;;
  --get-zone-of-interface=eth1) echo internal ;;
  --get-zone-of-interface=*) exit 2 ;;
  *--permanent*--list-all-zones) cat <<'X'
${zone('internal', '')}
${zone('public', '', richRule(2379))}
${zone('trusted', '10.244.0.0/16')}
X
  ;;
  *--list-all-zones) cat <<'X'
${zone('internal (active)', '')}
${zone('public', '', richRule(2379), richRule(2380))}
${zone('trusted', '')}
X
esac`),
    ),
  );

  test('adds a rule to both the runtime and the permanent configuration of each zone in use', async () => {
    expect((await runScript('firewalld', ['tcp 2379 10.0.0.12/31'])).calls).toEqual([
      `firewall-cmd --zone=internal --add-rich-rule=${richRule(2379)}`,
      `firewall-cmd --permanent --zone=internal --add-rich-rule=${richRule(2379)}`,
    ]);
    expect((await runScript('firewalld', ['from - 10.244.0.0/16', 'to - 10.244.0.0/16'])).calls).toContain(
      'firewall-cmd --zone=trusted --add-source=10.244.0.0/16',
    );
  });

  test.each([
    ['eth1', 'internal'],
    ['eth0', 'public'],
  ])('if routed pod traffic arrives on %s, adds the pod interface to the zone %s', async (nic, joined) => {
    expect((await runScript('firewalld', [`routed ${nic} cni0`])).calls).toEqual([
      `firewall-cmd --zone=${joined} --add-interface=cni0`,
      `firewall-cmd --permanent --zone=${joined} --add-interface=cni0`,
    ]);
  });

  test('adds the pod interface in a separate call, because firewall-cmd rejects it together with rich rules', async () => {
    const { calls: recorded } = await runScript('firewalld', ['tcp 2381 10.0.0.12/31', 'routed eth0 cni0']);
    // once to find what is missing and once to add it: one call per zone exceeded the service's timeout
    expect((await calls()).filter((line) => line.includes('--get-zone-of-interface'))).toHaveLength(2);
    expect(recorded).toContain('firewall-cmd --zone=public --add-interface=cni0');
    expect(recorded).toContain(`firewall-cmd --zone=public --add-rich-rule=${richRule(2381)}`);
  });

  test('removes an unwanted rule from every zone and configuration that has it', async () => {
    await mkdir(join(dir, 'added'));
    await writeFile(join(dir, 'added/firewalld'), 'tcp 2380 10.0.0.12/31\n');
    expect((await runScript('firewalld', [])).calls).toEqual([`firewall-cmd --zone=public --remove-rich-rule=${richRule(2380)}`]);
  });

  test.each([
    ['with an empty line between zones, up to 2.5.0', '\n'],
    ['without one, in later versions', ''],
  ])('tells the zones apart, and similar names in them: %s', async (_, separator) => {
    const zones = [
      'block\n  interfaces: mycni0 cni01\n  rich rules: \n',
      `public (default, active)\n  interfaces: eth0 cni0\n  rich rules: \n\t${richRule(2380)}\n`,
      'public-2\n  interfaces: \n  rich rules: \n',
      'trusted (active)\n  sources: 110.244.0.0/16\n  rich rules: \n',
    ];
    await fakeBinary('firewall-cmd', withCallLog(`case $* in *--list-all-zones) echo '${zones.join(separator)}' ;; esac`));
    await mkdir(join(dir, 'added'));
    await writeFile(join(dir, 'added/firewalld'), 'tcp 2380 10.0.0.12/31\nrouted eth0 cni0\nfrom - 10.244.0.0/16\n');
    expect((await runScript('firewalld', [])).calls.filter((call) => !call.includes('--permanent'))).toEqual([
      'firewall-cmd --zone=public --remove-interface=cni0',
      `firewall-cmd --zone=public --remove-rich-rule=${richRule(2380)}`,
    ]);
  });

  test('fails the check if firewalld does not list its zones', async () => {
    await fakeBinary('firewall-cmd', 'case $* in *--list-all-zones) exit 1 ;; esac');
    expect((await runScript('firewalld', ['tcp 2379 10.0.0.12/31'], 'check')).status).toBe(1);
  });

  test('removes an unwanted rule from the permanent configuration while firewalld is stopped', async () => {
    await fakeBinary('firewall-cmd', 'exit 252');
    await fakeBinary(
      'firewall-offline-cmd',
      withCallLog(`case $* in --list-all-zones) printf '%s\\n' '${zone('public', '', richRule(2380))}' ;; esac`),
    );
    await mkdir(join(dir, 'added'));
    await writeFile(join(dir, 'added/firewalld'), 'tcp 2380 10.0.0.12/31\n');
    const removed = `firewall-offline-cmd --zone=public --remove-rich-rule=${richRule(2380)}`;
    expect(await runScript('firewalld', [])).toEqual({ status: 0, calls: [removed] });
  });
});
