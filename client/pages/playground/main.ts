import { showPage } from '../../views/page/show-page.ts';
import { Playground } from '../../views/playground/playground.svelte.ts';
import PlaygroundPage from './PlaygroundPage.svelte';

const playground = new Playground();
playground.open(location.hash);
showPage(PlaygroundPage, { playground });

// `window.netsplit` has the type of the student's console, so it can't be assigned directly.
Object.assign(window, { netsplit: { merge: { play: (scene: unknown) => playground.play(scene) } } });
