import { shortcut } from './shortcut.ts';

/**
 * What a key means as a press of a presentation clicker, which sends arrows, or Page Up and Down. The page keys also
 * work while an input or a select has the focus, where `shortcut` ignores keys.
 */
export function clickerKey(event: KeyboardEvent): 'next' | 'back' | null {
  const isPageKey = event.key === 'PageDown' || event.key === 'PageUp';
  const isInTextareaOrDialog = event.target instanceof Element && event.target.closest('textarea, dialog') !== null;
  const key = isPageKey && !isInTextareaOrDialog && !event.repeat && !event.ctrlKey ? event.key : shortcut(event);
  if (key === 'PageDown' || key === 'ArrowRight') return 'next';
  return key === 'PageUp' || key === 'ArrowLeft' ? 'back' : null;
}
