import { showPage } from '../../views/page/show-page.ts';
import { Playground } from '../../views/playground/playground.svelte.ts';
import PlaygroundPage from './PlaygroundPage.svelte';

/**
 * The entry point of the playground at /merge, for merging concurrent edits. In the browser's console,
 * `netsplit.merge.play(…)` opens a case: a starting value, and each replica's edits.
 */

const playground = new Playground();
playground.open(location.hash);
showPage(PlaygroundPage, { playground });

// `window.netsplit` has the type of the student's console, so it can't be assigned directly.
Object.assign(window, { netsplit: { merge: { play: (mergeCase: unknown) => playground.play(mergeCase) } } });
