import { showPage } from '../../views/page/show-page.ts';
import Replay from './Replay.svelte';

showPage(Replay, {});
