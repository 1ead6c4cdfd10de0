import '@fontsource-variable/atkinson-hyperlegible-mono';
import '@fontsource-variable/atkinson-hyperlegible-next';
import { flushSync, mount, unmount } from 'svelte';
import '#client/ui/tokens.css';
import '#client/ui/base.css';
import { inspectPage } from './inspect-page.ts';
import Gallery from './Gallery.svelte';
import { unpackStill } from './still.ts';
import StillPage from './StillPage.svelte';

const target = document.getElementById('app');
if (target === null) throw new Error('index.html has no #app');
globalThis.inspectGalleryPage = inspectPage;

/** Reloading the page for each of a hundred states would take longer than looking at them. */
let shown = mount(Gallery, { target });
globalThis.showInGallery = (state) => {
  void unmount(shown);
  location.hash = state;
  scrollTo(0, 0);
  shown = mount(Gallery, { target });
  flushSync();
};
globalThis.showStillInGallery = (packed) => {
  void unmount(shown);
  shown = mount(StillPage, { target, props: { still: unpackStill(packed) } });
  flushSync();
};
