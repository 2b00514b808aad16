import type { Page } from 'playwright';

/** Roles that mean nothing to a listener without a name. Pictures are left to axe, which tells them from icons. */
const needsName =
  /^(button|link|textbox|searchbox|combobox|checkbox|radio|radiogroup|switch|menuitem|grid|log|dialog|navigation|progressbar|heading)$/;

/** What is wrong in the tree that the browser gives to screen readers: things without a name, and not exactly one title and main part. */
export async function treeFaults(page: Page): Promise<string[]> {
  const session = await page.context().newCDPSession(page);
  const { nodes } = await session.send('Accessibility.getFullAXTree');
  const heard = nodes.filter(({ ignored }) => !ignored);
  const faults: string[] = [];
  for (const { role, name, backendDOMNodeId: backendNodeId } of heard) {
    if (backendNodeId === undefined || !needsName.test(String(role?.value)) || /[\p{L}\d]/u.test(String(name?.value ?? '')))
      continue;
    const { outerHTML } = await session.send('DOM.getOuterHTML', { backendNodeId });
    faults.push(`${String(role?.value)} without a name: ${outerHTML.slice(0, 160)}`);
  }
  await session.detach();
  const all = (wanted: string) => heard.filter(({ role }) => role?.value === wanted);
  const titles = all('heading').filter(({ properties }) =>
    properties?.some(({ name, value }) => name === 'level' && value.value === 1),
  );
  if (all('dialog').length === 0 && (titles.length !== 1 || all('main').length !== 1))
    faults.push(`${titles.length} titles and ${all('main').length} main parts`);
  return faults;
}

/** Records from now on what live regions say; the result gives every text so far. */
export async function listen(page: Page): Promise<() => Promise<string[]>> {
  await page.evaluate(`window.announced = new Set();
    new MutationObserver(() => {
      for (const region of document.querySelectorAll(':is([role=status], [role=alert]):not([aria-live=off], [aria-hidden=true] *)'))
        announced.add(region.textContent);
    }).observe(document.body, { subtree: true, childList: true, characterData: true })`);
  return () => page.evaluate<string[]>('[...announced]');
}
