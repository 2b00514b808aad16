import { expect, test } from 'vitest';
import { specOf as fixture } from '../../../test/fixtures/site.ts';
import { draftOf } from '../../../shared/spec/draft/draft-of.ts';
import { yaml } from '../../../shared/model/text/yaml.ts';
import { presentSpec } from './present-spec.ts';
import { specIn } from './spec-text.ts';

const applied = fixture();
const text = yaml(applied);
const currentSpecWith = (draft: ReturnType<typeof draftOf> | undefined) =>
  presentSpec({ readSpec: () => Promise.resolve(text), readDraft: () => Promise.resolve(draft) });

test('the current spec takes the SSH login from the draft, and ignores the draft’s other changes', async () => {
  const draft = draftOf(applied);
  expect(await currentSpecWith(undefined)).toBe(text);
  expect(await currentSpecWith(draft)).toBe(text);
  const changed = { ...draft, access: { ...draft.access, user: 'deploy' }, nodes: draft.nodes.slice(0, -1) };
  const spec = specIn(await currentSpecWith(changed));
  expect([spec.access.user, spec.nodes.length]).toEqual(['deploy', applied.nodes.length]);
  expect(await currentSpecWith({ ...changed, network: { ...draft.network, podSubnet: 'half typ' } })).toBe(text);
});
