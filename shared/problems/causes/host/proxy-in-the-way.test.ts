import { expect, it } from 'vitest';
import { recognised } from '../recognised.fixture.ts';

it.each([
  [
    'E0301 09:00:00.000001 900 kubelet_node_status.go:96] "Unable to register node with API server" err="Post \\"https://10.0.0.5:6443/api/v1/nodes\\": proxyconnect tcp: dial tcp 10.9.0.8:3128: connect: connection refused" node="m1"',
    ['10.9.0.8:3128'],
  ],
  [
    'E0301 09:00:00.000001 900 kubelet_node_status.go:96] "Unable to register node with API server" err="Post \\"https://10.0.0.5:6443/api/v1/nodes\\": socks connect tcp 127.0.0.1:1080->10.0.0.5:6443: read tcp 127.0.0.1:40000->127.0.0.1:1080: i/o timeout" node="m1"',
    ['127.0.0.1:1080'],
  ],
  [
    'E0301 09:00:00.000001 900 kubelet_node_status.go:96] "Unable to register node with API server" err="Post \\"https://10.0.0.5:6443/api/v1/nodes\\": proxyconnect tcp: dial tcp: lookup proxy.site: no such host" node="m1"',
    [],
  ],
  [
    'E0301 09:00:00.000001 900 kubelet_node_status.go:96] "Unable to register node with API server" err="Post \\"https://10.0.0.5:6443/api/v1/nodes\\": Forbidden" node="m1"',
    [],
  ],
  ['Get "https://10.0.0.5:6443/version?timeout=32s": Service Unavailable', []],
])('names the proxy if the line does: %s', (line, named) => {
  expect(recognised(line)).toEqual(['proxy-in-the-way', ...named]);
});

it.each([
  'Error from server (Forbidden): nodes is forbidden: User "x" cannot list resource "nodes"',
  'unexpected status from HEAD request to https://10.0.0.9/v2/pause/manifests/3.10: 403 Forbidden',
  'Pod "a" is invalid: spec: Forbidden: pod updates may not change fields',
])('is not a refusal by the server itself: %s', (line) => {
  expect(recognised(line)).not.toContain('proxy-in-the-way');
});
