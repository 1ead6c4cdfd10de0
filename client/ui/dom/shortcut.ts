/** The pressed key, if the page may use it as a shortcut. Null if it's for a field, an open dialog, or the browser. */
export function shortcut(event: KeyboardEvent): string | null {
  if (event.defaultPrevented || event.repeat || event.ctrlKey || event.metaKey || event.altKey) return null;
  const target = event.target;
  // Radio buttons and checkboxes use arrows and Space, but no letters. So a letter is still a shortcut on them.
  const inputSelector = /^\p{L}$/u.test(event.key) ? 'input:not([type=radio], [type=checkbox])' : 'input';
  const keyConsumerSelector = `${inputSelector}, textarea, select, dialog, [popover]`;
  if (target instanceof Element && target.closest(keyConsumerSelector)) return null;
  return event.key.length === 1 ? event.key.toLowerCase() : event.key;
}
