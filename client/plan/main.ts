import { showPage } from '../views/show-page.ts';
import PlanPage from './PlanPage.svelte';

showPage(PlanPage, {});
