import { describe, expect, it } from 'vitest';
import { trackedProcesses, type ClusterState, stateChanges, type MasterState, parseMasterState } from './cluster-state.ts';

const uids = ['0c1e8a6e-5b7f-4b5e-9a55-d6f6ad4d3c11', '8d7c2f60-91a8-4f0c-b1a9-0a8b2f4f7a52'] as const;
const output = `{"header":{"cluster_id":17237436991929493444,"revision":5},"members":[\
{"ID":9372538179322589801,"name":"m2","peerURLs":["https://10.77.0.12:2380"],"clientURLs":["https://10.77.0.12:2379"]},\
{"ID":10501334649042878790,"name":"m1","peerURLs":["https://10.77.0.11:2380"],"clientURLs":[]}]}
[{"Endpoint":"https://127.0.0.1:2379","Status":{"header":{"member_id":9372538179322589801,"revision":731},"leader":9372538179322589801}}]
${uids[0]}
${uids[1]}
etcd 812 1034567
kube-apiserver 1201 1036001
`;
const state: MasterState = parseMasterState(output);
const stateWith = (change: Partial<MasterState>): ClusterState => new Map([['m1', { ...state, ...change }]]);
const before = stateWith({});

describe('the cluster state read from a master', () => {
  it('keeps 64-bit member IDs exact', () => {
    expect(state).toEqual({
      kubeSystem: uids[0],
      sentinel: uids[1],
      members: ['10501334649042878790 m1 https://10.77.0.11:2380', '9372538179322589801 m2 https://10.77.0.12:2380'],
      revision: 731,
      started: ['etcd 812 1034567', 'kube-apiserver 1201 1036001'],
    });
  });

  it('has empty UIDs if etcd has lost the objects', () => {
    expect(parseMasterState(output.replace(uids[0], '').replace(uids[1], ''))).toMatchObject({
      kubeSystem: '',
      sentinel: '',
      revision: 731,
    });
  });

  it('is unchanged while revisions increase', () => {
    expect(stateChanges(before, stateWith({ revision: 900 }))).toEqual([]);
  });

  it.each([
    ["kube-system's uid", { kubeSystem: uids[1] }],
    ["the sentinel's uid", { sentinel: '' }],
    ["etcd's members", { members: state.members.slice(1) }],
    ['revision fell', { revision: 730 }],
    ['processes', { started: ['etcd 812 1034567', 'kube-apiserver 1201 2000000'] }],
  ] satisfies [string, Partial<MasterState>][])('has changed if %s differs', (what, change) => {
    expect(stateChanges(before, stateWith(change))).toEqual([expect.stringContaining(what)]);
  });

  it('allows restarted processes after a power cut, but no other difference', () => {
    expect(stateChanges(before, stateWith({ started: ['etcd 7 1'] }), trackedProcesses)).toEqual([]);
    expect(stateChanges(before, stateWith({ revision: 1 }), trackedProcesses)).toHaveLength(1);
  });

  it('allows only the listed process to restart', () => {
    const started = (etcd: string) => stateWith({ started: [etcd, 'kube-apiserver 1201 2000000'] });
    expect(stateChanges(before, started('etcd 812 1034567'), ['kube-apiserver'])).toEqual([]);
    expect(stateChanges(before, started('etcd 7 1'), ['kube-apiserver'])).toHaveLength(1);
  });

  it('reports a master that is missing from the second reading', () => {
    expect(stateChanges(before, new Map())).toEqual(['m1: was not read again']);
  });
});
