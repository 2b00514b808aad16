import { load } from 'js-yaml';
import { expect, test } from 'vitest';
import { z } from 'zod';
import { clusterSpec } from '../cluster-spec.ts';
import { exampleSpec, presets } from '../example.ts';
import { specToDraft } from './from-spec.ts';
import { draftToSpec } from './to-spec.ts';

test('every combination of roles survives the wizard, in any order', () => {
  const combinations = ['master', 'worker', 'etcd', 'worker master', 'etcd master', 'worker etcd', 'etcd worker master etcd'];
  const spec = clusterSpec.parse({
    ...z.looseObject({}).parse(load(exampleSpec(presets[0]))),
    nodes: combinations.map((roles, i) => ({ name: `n${i}`, address: `10.0.0.${11 + i}`, roles: roles.split(' ') })),
  });
  const result = draftToSpec(specToDraft(spec));
  expect('spec' in result && result.spec.nodes.map(({ roles }) => new Set(roles))).toEqual(
    spec.nodes.map(({ roles }) => new Set(roles)),
  );
});
