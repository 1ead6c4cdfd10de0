// A learner's class lives in this page, as in the demo. So a course of hundreds takes no room on the server.
import '../../platform/signaling/rooms-in-page.ts';
import { showPage } from '../../views/page/show-page.ts';
import { placeAt } from './address.ts';
import CourseMap from './CourseMap.svelte';
import OpenRoom from './OpenRoom.svelte';

// Each address gets a fresh page, so leaving a step also ends its simulated class.
addEventListener('hashchange', () => location.reload());
// After ‘Back’, the page may come from the browser's cache, with old ticks and closed links.
addEventListener('pageshow', ({ persisted }) => persisted && location.reload());

const { plan, step, problem } = await placeAt(location.hash);
if (step === null) showPage(CourseMap, { plan, problem });
else showPage(OpenRoom, { plan, step });
