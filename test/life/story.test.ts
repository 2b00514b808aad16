import { expect, it } from 'vitest';
import { labStory } from '../lab/scenarios/life/life.ts';
import { episodeKinds, generateStory, parseStory, rareKinds } from './story.ts';

it('a generated operation sequence has the requested length, and is the same for the same seed', async () => {
  const story = (seed: number) => generateStory(seed, { operations: 25, masters: 3, upgrades: true, disruptionEvery: 4 });
  for (let seed = 1; seed <= 20; seed++) expect((await story(seed)).flatMap(({ disruptions }) => disruptions)).toHaveLength(25);
  expect(await story(1)).toEqual(await story(1));
  expect(await story(1)).not.toEqual(await story(2));
});

it('the lab’s story has every operation but the rollback once, and every kind of disruption', async () => {
  const story = await labStory();
  expect(story.map(({ kind }) => kind).sort()).toEqual(episodeKinds.filter((kind) => kind !== 'go back').sort());
  const disruptions = new Set(story.flatMap((one) => one.disruptions).flatMap((one) => one?.kind ?? []));
  expect([...disruptions].sort()).toEqual(['fault', 'kill', 'power cut']);
});

it('rare episodes are inserted without changing the rest of a story, and a rollback stays last', async () => {
  const options = { operations: 5, masters: 3, upgrades: true, goesBack: true, disruptionEvery: 2 };
  for (let seed = 1; seed <= 20; seed++) {
    const story = await generateStory(seed, { ...options, adds: rareKinds });
    expect(story.filter(({ kind }) => !rareKinds.some((rare) => rare === kind))).toEqual(await generateStory(seed, options));
    expect(story.at(-1)?.kind).toBe('go back');
  }
});

it('a chosen story has its episodes in order, with only the disruptions that it names', async () => {
  const story = await parseStory('move:1:power cut, rotate-ca:kill,remove and add', 1);
  expect(story.map(({ kind, disruptions }) => [kind, ...disruptions.map((one) => one?.kind)])).toEqual([
    ['move', 'power cut'],
    ['rotate-ca', 'kill', 'kill', 'kill'],
    ['remove and add', undefined, undefined],
  ]);
  expect(story[0]?.pick).toBe(1);
  await expect(parseStory('moev', 1)).rejects.toThrow(/'moev' is none of backup, /);
  await expect(parseStory('move:fault', 1)).rejects.toThrow("'fault' is no disruption of move");
});
