// The entry point of the whole UI with a mock engine in the same page.
import { startUi } from '../../renderer/app/start.tsx';
import { createMockEngine } from './engine.ts';

const params = new URLSearchParams(window.location.search);
const numberParam = (name: string): number | undefined => (params.has(name) ? Number(params.get(name)) : undefined);
const element = document.getElementById('face');
if (element !== null)
  startUi(
    element,
    createMockEngine({
      nodes: numberParam('nodes') ?? 5,
      steps: numberParam('steps'),
      rate: numberParam('rate') ?? 60,
      fail: params.get('fail') ?? undefined,
      begin: params.has('begin'),
    }),
  );
