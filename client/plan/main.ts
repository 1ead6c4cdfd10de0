import { showPage } from '../ui/show-page.ts';
import PlanPage from './PlanPage.svelte';

showPage(PlanPage, {});
