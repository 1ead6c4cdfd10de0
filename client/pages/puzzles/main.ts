import { SvelteURL } from 'svelte/reactivity';
import { showPage } from '../../views/page/show-page.ts';
import PuzzlesPage from './PuzzlesPage.svelte';

/** The entry point of /puzzles. The address's fragment names the open puzzle. */

const address = new SvelteURL(location.href);
showPage(PuzzlesPage, { address });

addEventListener('hashchange', () => {
  address.hash = location.hash;
  // Resets the focus and the scroll position, as a new page would.
  document.querySelector('main')!.focus({ preventScroll: true });
  scrollTo(0, 0);
});
