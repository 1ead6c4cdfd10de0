import emptySheet from './blocked-styles.css?url';

/**
 * Before Safari 16.4, a script can't make a style sheet. CodeMirror then writes its rules into a `<style>`, one rule in
 * each line, which the Content-Security-Policy blocks. This copies the rules into an empty sheet from the server, which
 * the policy allows.
 */
export function copyBlockedStyles(root: ShadowRoot): void {
  const blockedStyle = root.querySelector('style');
  if (blockedStyle === null) return;
  const link = Object.assign(document.createElement('link'), { rel: 'stylesheet', href: emptySheet });
  const copy = (): void => {
    const { sheet } = link;
    if (sheet === null) return;
    while (sheet.cssRules.length > 0) sheet.deleteRule(0);
    for (const rule of blockedStyle.textContent.split('\n'))
      try {
        sheet.insertRule(rule, sheet.cssRules.length);
      } catch {
        // It's an empty line, or a rule for another browser.
      }
  };
  link.onload = copy;
  new MutationObserver(copy).observe(blockedStyle, { childList: true });
  root.append(link);
}
