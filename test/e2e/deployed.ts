import type { Page } from 'playwright';
import { expect } from 'vitest';
import { hashOf, type ScreenName } from '../../renderer/router/route.ts';
import { followed, specIn } from '../contract/engine-contract.ts';
import type { OpenFace } from './face.ts';

const { signal } = new AbortController();

/** Deploys a practice cluster through the API at full speed, for tests of later operations. Returns its directory. */
export async function deployed(api: OpenFace['api'], masters: number, workers: number): Promise<string> {
  const { dir } = await api['practice.start']({ masters, workers, speed: 1000 }, signal);
  const { run } = await api['runs.start']({ dir, spec: await specIn(api, dir), accepted: [] }, signal);
  expect((await followed(api, dir, run)).state).toMatchObject({ status: 'success' });
  return dir;
}

/** Opens a screen of a cluster by its URL. */
export async function openStep(page: Page, dir: string, step?: ScreenName): Promise<void> {
  await page.evaluate(`location.hash = ${JSON.stringify(hashOf({ page: 'cluster', dir, step }))}`);
}
