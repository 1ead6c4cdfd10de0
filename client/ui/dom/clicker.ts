import { shortcut } from './shortcut.ts';

/**
 * What a key means as a press of a presentation clicker, which sends arrows, or Page Up and Down. The page keys also
 * work if a switch or a list has the focus.
 */
export function clickerKey(event: KeyboardEvent): 'next' | 'back' | null {
  const isPageKey = event.key === 'PageDown' || event.key === 'PageUp';
  const isInText = event.target instanceof Element && event.target.closest('textarea, dialog') !== null;
  const key = isPageKey && !isInText && !event.repeat && !event.ctrlKey ? event.key : shortcut(event);
  if (key === 'PageDown' || key === 'ArrowRight') return 'next';
  return key === 'PageUp' || key === 'ArrowLeft' ? 'back' : null;
}
