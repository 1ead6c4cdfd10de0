import { showPage } from '../../views/show-page.ts';
import Replay from './Replay.svelte';

showPage(Replay, {});
