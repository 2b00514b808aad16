import { expect, it } from 'vitest';
import { labLives, labStory } from '../lab/scenarios/life/life.ts';
import { episodeKinds, storyOf } from './story.ts';

it('a story has as many operations as asked for, and the same ones for the same seed', () => {
  const story = (seed: number) => storyOf(seed, { operations: 25, masters: 3, upgrades: true, mishapEvery: 4 });
  for (let seed = 1; seed <= 20; seed++) expect(story(seed).flatMap(({ mishaps }) => mishaps)).toHaveLength(25);
  expect(story(1)).toEqual(story(1));
  expect(story(1)).not.toEqual(story(2));
});

it('the lab’s seeds draw every episode but going back, and every kind of mishap', () => {
  const drawn = labLives.flatMap(({ seed, masters }) => labStory(seed, masters));
  expect(episodeKinds.filter((kind) => !drawn.some((one) => one.kind === kind))).toEqual(['go back']);
  const mishaps = new Set(drawn.flatMap((one) => one.mishaps).flatMap((one) => one?.kind ?? []));
  expect([...mishaps].sort()).toEqual(['fault', 'kill', 'power cut']);
});
