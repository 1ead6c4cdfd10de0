import { showPage } from '../../views/page/show-page.ts';
import PlanPage from './PlanPage.svelte';

showPage(PlanPage, {});
