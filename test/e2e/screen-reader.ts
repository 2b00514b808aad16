import type { Page } from 'playwright';

/** Roles that need an accessible name. Images are left to axe, which can tell them from icons. */
const needsName =
  /^(button|link|textbox|searchbox|combobox|checkbox|radio|radiogroup|switch|menuitem|grid|log|dialog|navigation|progressbar|heading)$/;

/** Checks the accessibility tree for controls without a name, and for exactly one h1 and one main landmark. */
export async function findA11yTreeProblems(page: Page): Promise<string[]> {
  const session = await page.context().newCDPSession(page);
  const { nodes } = await session.send('Accessibility.getFullAXTree');
  const exposed = nodes.filter(({ ignored }) => !ignored);
  const faults: string[] = [];
  for (const { role, name, backendDOMNodeId: backendNodeId } of exposed) {
    if (backendNodeId === undefined || !needsName.test(String(role?.value)) || /[\p{L}\d]/u.test(String(name?.value ?? '')))
      continue;
    const { outerHTML } = await session.send('DOM.getOuterHTML', { backendNodeId });
    faults.push(`${String(role?.value)} without a name: ${outerHTML.slice(0, 160)}`);
  }
  await session.detach();
  const withRole = (roleName: string) => exposed.filter(({ role }) => role?.value === roleName);
  const titles = withRole('heading').filter(({ properties }) =>
    properties?.some(({ name, value }) => name === 'level' && value.value === 1),
  );
  if (withRole('dialog').length === 0 && (titles.length !== 1 || withRole('main').length !== 1))
    faults.push(`${titles.length} titles and ${withRole('main').length} main parts`);
  return faults;
}

/** Starts recording live region announcements; the returned function gives all of them so far. */
export async function recordAnnouncements(page: Page): Promise<() => Promise<string[]>> {
  await page.evaluate(`window.announced = new Set();
    new MutationObserver(() => {
      for (const region of document.querySelectorAll(':is([role=status], [role=alert]):not([aria-live=off], [aria-hidden=true] *)'))
        announced.add(region.textContent);
    }).observe(document.body, { subtree: true, childList: true, characterData: true })`);
  return () => page.evaluate<string[]>('[...announced]');
}
