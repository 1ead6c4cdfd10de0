import { CRDT_PROJECT } from '#src/workshop/student-code/crdt/contract.ts';
import { site } from '../../route.ts';
import { showPage } from '../../views/page/show-page.ts';
import BuildCrdt from './crdt/BuildCrdt.svelte';
import BuildRaft from './raft/BuildRaft.svelte';
import { PROJECT } from './raft/raft-workbench.svelte.ts';
import Write from './lab/Write.svelte';

const lab = site.labOf(location);
if (lab === PROJECT) showPage(BuildRaft, {});
else if (lab === CRDT_PROJECT) showPage(BuildCrdt, {});
else showPage(Write, { lab });
