/** Opens the system's dialog for printing a page that Barque wrote, which also offers PDF. Nothing in the page can run. */
export function printPage(html: string): void {
  // the content security policy forbids <style>, even in a frame
  const [element = '', rules = ''] = /<style>([^]*?)<\/style>/.exec(html) ?? [];
  // browsers do not reliably report the end of printing, so a frame stays until the next print
  document.getElementById('printed')?.remove();
  const frame = document.createElement('iframe');
  frame.id = 'printed';
  frame.sandbox.add('allow-same-origin', 'allow-modals');
  Object.assign(frame.style, { position: 'fixed', width: '0', height: '0', visibility: 'hidden' });
  frame.srcdoc = html.replace(element, '');
  frame.addEventListener('load', () => {
    const view = frame.contentDocument?.defaultView;
    if (!view) return;
    const sheet = new view.CSSStyleSheet();
    sheet.replaceSync(rules);
    view.document.adoptedStyleSheets = [sheet];
    view.print();
  });
  document.body.append(frame);
}
