/** How many pixels may overlap or be cut off without being noticed. */
const SLACK = 2;
/** The part of a line's height by which letters may extend into the next line without touching it. */
const LEADING = 0.2;
/** The largest readable width of a column in CSS pixels, for the matrix and tables; text has less. */
const WIDEST = 1760;

/**
 * Finds layout problems on the present screen, one line each: words that are cut off and shown nowhere else, overlapping words,
 * elements outside of their panel or the window, columns that are too wide, two main actions, what is out of sight of a
 * dialog's buttons or of what to do about a failed run. If a dialog is open, only the dialog is checked.
 */
export function misfits(): string[] {
  const found: string[] = [];
  const root = [...document.querySelectorAll('[role=dialog]')].at(-1) ?? document.body;
  const chain = (element: Element): Element[] => {
    const above: Element[] = [];
    for (let at: Element | null = element; at; at = at.parentElement) above.push(at);
    return above;
  };
  const hidden = (element: Element) =>
    !element.checkVisibility({ opacityProperty: true, visibilityProperty: true }) ||
    chain(element).some((at) => at.matches('.unseen, [aria-hidden=true]'));

  interface Words {
    readonly text: string;
    readonly element: Element;
    readonly box: DOMRect;
    /** What holds it in place while other content scrolls, if anything does. */
    readonly holder: Element | undefined;
  }
  const seen: Words[] = [];
  const walker = document.createTreeWalker(root, NodeFilter.SHOW_TEXT);
  for (let node = walker.nextNode(); node; node = walker.nextNode()) {
    const text = node.textContent?.trim();
    const element = node.parentElement;
    if (!text || !element || hidden(element)) continue;
    const range = document.createRange();
    range.selectNodeContents(node);
    const above = chain(element);
    const holder = above.find((at) => ['sticky', 'fixed'].includes(getComputedStyle(at).position));
    for (const line of range.getClientRects()) {
      let { left, right, top, bottom } = line;
      for (const at of above) {
        const style = getComputedStyle(at);
        if (style.overflowX === 'visible' && style.overflowY === 'visible') continue;
        const frame = at.getBoundingClientRect();
        const scrolls = /auto|scroll/.test(style.overflowX + style.overflowY);
        const explained = above.some((each) => each.hasAttribute('title') || each.hasAttribute('aria-label'));
        const cut = Math.max(right - frame.right, frame.left - left) > SLACK;
        if (cut && !scrolls && !(style.textOverflow === 'ellipsis' && explained)) found.push(`cut: “${text.slice(0, 60)}”`);
        left = Math.max(left, frame.left);
        right = Math.min(right, frame.right);
        top = Math.max(top, frame.top);
        bottom = Math.min(bottom, frame.bottom);
      }
      const panel = element.closest('.panel')?.getBoundingClientRect();
      if (panel && right - left > SLACK && right > panel.right + SLACK) found.push(`beyond its panel: “${text.slice(0, 60)}”`);
      if (right - left > SLACK && right > innerWidth + SLACK) found.push(`beyond the window: “${text.slice(0, 60)}”`);
      const trim = (bottom - top) * LEADING;
      const box = new DOMRect(left, top + trim, right - left, bottom - top - 2 * trim);
      if (box.width > SLACK && box.height > SLACK && box.bottom > 0 && box.top < innerHeight)
        seen.push({ text, element, box, holder });
    }
  }

  seen.sort((a, b) => a.box.top - b.box.top);
  for (const [index, upper] of seen.entries())
    for (const lower of seen.slice(index + 1)) {
      if (lower.box.top > upper.box.bottom) break;
      const together = Math.min(upper.box.right, lower.box.right) - Math.max(upper.box.left, lower.box.left);
      if (together > SLACK && upper.holder === lower.holder && upper.element !== lower.element)
        found.push(`over one another: “${upper.text.slice(0, 40)}” and “${lower.text.slice(0, 40)}”`);
    }

  if (document.documentElement.scrollWidth > innerWidth) found.push('the page is wider than the window');
  const words = seen.filter(({ element }) => element.closest('main'));
  const wide = Math.max(...words.map(({ box }) => box.right)) - Math.min(...words.map(({ box }) => box.left));
  if (wide > WIDEST) found.push(`a column ${String(Math.round(wide))} px wide`);
  const filled = [...root.querySelectorAll('.mantine-Button-root[data-variant=filled]')].filter((button) => !hidden(button));
  if (filled.length > 1) found.push(`to be done first: ${filled.map((button) => `“${button.textContent}”`).join(', ')}`);
  for (const label of root.querySelectorAll('.segments label'))
    if (label.getBoundingClientRect().height > 2 * parseFloat(getComputedStyle(label).lineHeight))
      found.push(`a choice on two lines: “${label.textContent}”`);
  const atTop = root.querySelector('.screen > .body')?.scrollTop === 0;
  const needed = atTop ? '.run-problems > .problem:first-of-type :is(.cause, .remedies, .do)' : '.dialog-actions';
  for (const part of root.querySelectorAll(needed))
    if (part.getBoundingClientRect().bottom > innerHeight + SLACK) found.push(`out of sight: “${part.textContent.slice(0, 60)}”`);
  return [...new Set(found)];
}
