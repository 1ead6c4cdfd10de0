import { CRDT_PROJECT } from '#src/projects/build-crdt/contract.ts';
import { site } from '../route.ts';
import { showPage } from '../views/show-page.ts';
import BuildCrdt from './BuildCrdt.svelte';
import BuildRaft from './BuildRaft.svelte';
import { PROJECT } from './raft-bench.svelte.ts';
import Write from './Write.svelte';

const lab = site.labOf(location);
if (lab === PROJECT) showPage(BuildRaft, {});
else if (lab === CRDT_PROJECT) showPage(BuildCrdt, {});
else showPage(Write, { lab });
