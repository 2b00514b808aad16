import { expect, test } from 'vitest';
import { buildTestSpec as fixture } from '../../../test/fixtures/site.ts';
import { specToDraft } from '../../../shared/spec/draft/from-spec.ts';
import { yaml } from '../../../shared/model/text/yaml.ts';
import { readCurrentSpec } from './current-spec.ts';
import { parseSpecOrThrow } from './spec-text.ts';

const applied = fixture();
const text = yaml(applied);
const currentSpecWith = (draft: ReturnType<typeof specToDraft> | undefined) =>
  readCurrentSpec({ readSpec: () => Promise.resolve(text), readDraft: () => Promise.resolve(draft) });

test('the current spec takes the SSH login from the unapplied draft, and ignores the draft’s other changes', async () => {
  const draft = specToDraft(applied);
  expect(await currentSpecWith(undefined)).toBe(text);
  expect(await currentSpecWith(draft)).toBe(text);
  const changed = { ...draft, access: { ...draft.access, user: 'deploy' }, nodes: draft.nodes.slice(0, -1) };
  const spec = parseSpecOrThrow(await currentSpecWith(changed));
  expect([spec.access.user, spec.nodes.length]).toEqual(['deploy', applied.nodes.length]);
  expect(await currentSpecWith({ ...changed, network: { ...draft.network, podSubnet: 'half typ' } })).toBe(text);
});
