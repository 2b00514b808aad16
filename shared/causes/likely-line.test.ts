import { expect, it } from 'vitest';
import { likelyLine } from './likely-line.ts';

const noise = [
  'time="2026-11-30T08:00:00Z" level=info msg="starting containerd"',
  'time="2026-11-30T08:00:00Z" level=error msg="failed to load cni during init" error="no network config found in /etc/cni/net.d"',
];
const watcher =
  'time="2026-11-30T08:00:00Z" level=warning msg="failed to load plugin" error="failed to create fsnotify watcher: too many open files" id=io.containerd.grpc.v1.cri';

it('an OS error is preferred to an application error as the likely cause', () => {
  expect(likelyLine([...noise, watcher, ...noise])).toBe(watcher);
});

it('the last fatal line is preferred to error lines', () => {
  const last = '{"level":"fatal","caller":"etcdmain/etcd.go:204","msg":"discovery failed","error":"member count is unequal"}';
  expect(likelyLine(['{"level":"fatal","msg":"earlier"}', '{"level":"error","msg":"x"}', last, '{"level":"info"}'])).toBe(last);
  const kubelet = 'E1130 08:00:00.000000 1 run.go:72] "command failed" err="failed to run Kubelet: misconfiguration"';
  expect(likelyLine(['I1130 08:00:00.0 1 server.go] ok', kubelet, 'E1130 08:00:01.0 1 x.go] y'])).toBe(kubelet);
});

it('no likely cause is picked from a log without error lines', () => {
  expect(likelyLine(['started', 'ready'])).toBeUndefined();
  expect(likelyLine([])).toBeUndefined();
});
