import { CRDT_PROJECT } from '#src/workshop/student-code/crdt/contract.ts';
import { site } from '../../route.ts';
import { showPage } from '../../views/page/show-page.ts';
import BuildCrdt from './crdt/BuildCrdt.svelte';
import BuildRaft from './raft/BuildRaft.svelte';
import { RAFT_PROJECT } from './raft/raft-workbench.svelte.ts';
import Write from './lab/Write.svelte';

/** The entry point of `/write/NAME`, where students write code. NAME is a lab, or one of two programming projects. */

const exerciseName = site.labNameOf(location);
if (exerciseName === RAFT_PROJECT) showPage(BuildRaft, {});
else if (exerciseName === CRDT_PROJECT) showPage(BuildCrdt, {});
else showPage(Write, { lab: exerciseName });
