import type { Page } from 'playwright';
import { expect } from 'vitest';
import { routeToHash, type ScreenName } from '../../renderer/router/route.ts';
import { followToEnd, readDraftSpec } from '../contract/engine-contract.ts';
import type { UiSession } from './browser.ts';

const { signal } = new AbortController();

/** Deploys a practice cluster through the API at full speed, for tests of later operations. Returns its directory. */
export async function deployPracticeCluster(api: UiSession['api'], masters: number, workers: number): Promise<string> {
  const { dir } = await api['practice.start']({ masters, workers, speed: 1000 }, signal);
  const { run } = await api['runs.start']({ dir, spec: await readDraftSpec(api, dir), accepted: [] }, signal);
  expect((await followToEnd(api, dir, run)).state).toMatchObject({ status: 'success' });
  return dir;
}

/** Opens a screen of a cluster by its URL. */
export async function openStep(page: Page, dir: string, step?: ScreenName): Promise<void> {
  await page.evaluate(`location.hash = ${JSON.stringify(routeToHash({ page: 'cluster', dir, step }))}`);
}
