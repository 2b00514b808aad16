import { expect, test } from 'vitest';
import { lvsSpec } from '../../test/fixtures/directors.ts';
import { buildTestSpec } from '../../test/fixtures/site.ts';
import { type ClusterSpec, clusterSpec } from './cluster-spec.ts';
import { withEndpointHosts } from './endpoint-hosts.ts';
import { draftToDocument } from './draft/document.ts';
import { specToDraft } from './draft/from-spec.ts';
import { validateSpec } from './rules.ts';
import { withCurrentAccess, withoutLogins } from './with-access.ts';

const specWithDirectorLogin = clusterSpec.parse({
  ...lvsSpec(3),
  directors: [
    { address: '192.168.0.3', port: 2222, nodeAddress: '10.0.0.3', access: { auth: { kind: 'password', secret: 'lb' } } },
  ],
});

test.each<[string, ClusterSpec, string[]]>([
  ['two directors', lvsSpec(3, 4), []],
  ['no director', { ...lvsSpec(3), directors: undefined }, ['spec.directors']],
  ['nine directors', lvsSpec(21, 22, 23, 24, 25, 26, 27, 28, 29), ['spec.directors']],
  ['directors without LVS', { ...buildTestSpec(), directors: lvsSpec(3).directors }, ['spec.directors']],
  ['one director twice', lvsSpec(3, 3), ['spec.duplicate']],
  ['a master as a director', lvsSpec(3, 11), ['spec.duplicate']],
  ['the VIP as a director', lvsSpec(3, 5), ['spec.endpoint-is-node']],
  [
    "a director in the pods' network",
    { ...lvsSpec(3), directors: [{ address: '10.244.0.9', port: 22 }] },
    ['spec.address-in-network'],
  ],
  [
    "a node with a director's name",
    { ...lvsSpec(3), nodes: buildTestSpec({ masters: 1, workers: 0 }).nodes.map((node) => ({ ...node, name: 'lvs-10-0-0-3' })) },
    ['spec.duplicate'],
  ],
])('validates a spec with %s', (_, spec, codes) => {
  expect(validateSpec(spec).map(({ code }) => code)).toEqual(codes);
});

test('the hosts to connect to include a former LVS director, with the current login', () => {
  expect(withEndpointHosts(specWithDirectorLogin, [lvsSpec(3, 4)]).nodes.slice(4)).toMatchObject([
    { name: 'lvs-10-0-0-3', address: '192.168.0.3', port: 2222 },
    { name: 'lvs-10-0-0-4', address: '10.0.0.4', port: 22 },
  ]);
  expect(withCurrentAccess(lvsSpec(3, 4), specWithDirectorLogin).directors?.map(({ port }) => port)).toEqual([2222, 22]);
});

test("a spec read from a host cannot name the operator's secrets for an LVS director", () => {
  expect(withoutLogins(specWithDirectorLogin, buildTestSpec()).directors?.[0]?.access).toBeUndefined();
});

test.each([lvsSpec(3, 4), specWithDirectorLogin])('the wizard keeps the directors of a spec', (spec) => {
  expect(clusterSpec.parse(draftToDocument(specToDraft(spec)).document)).toEqual(spec);
});

test('directors entered in the form are used only while LVS is selected', () => {
  const draft = specToDraft(lvsSpec(3));
  const typed = (kind: 'lvs' | 'keepalived') =>
    draftToDocument({ ...draft, endpoint: { ...draft.endpoint, kind, directors: '１０.０.０.３， 10.0.0.4' } }).document[
      'directors'
    ];
  expect(typed('lvs')).toEqual([{ address: '10.0.0.3' }, { address: '10.0.0.4' }]);
  expect(typed('keepalived')).toBeUndefined();
});
