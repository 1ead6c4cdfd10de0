import emptySheet from './blocked-styles.css?url';

/**
 * Before Safari 16.4, a script can't make a style sheet. CodeMirror then writes its rules into a `<style>`, one in each
 * line, and the Content-Security-Policy blocks that. This copies them into a sheet from the server, which it allows.
 */
export function copyBlockedStyles(root: ShadowRoot): void {
  const blocked = root.querySelector('style');
  if (blocked === null) return;
  const link = Object.assign(document.createElement('link'), { rel: 'stylesheet', href: emptySheet });
  const copy = (): void => {
    const { sheet } = link;
    if (sheet === null) return;
    while (sheet.cssRules.length > 0) sheet.deleteRule(0);
    for (const rule of blocked.textContent.split('\n'))
      try {
        sheet.insertRule(rule, sheet.cssRules.length);
      } catch {
        // It's an empty line, or a rule for another browser.
      }
  };
  link.onload = copy;
  new MutationObserver(copy).observe(blocked, { childList: true });
  root.append(link);
}
