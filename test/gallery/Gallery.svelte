<script lang="ts">
  import CheckPage from '#client/pages/lobby/check/CheckPage.svelte';
  import LobbyPage from '#client/pages/lobby/LobbyPage.svelte';
  import PuzzlesPage from '#client/pages/puzzles/PuzzlesPage.svelte';
  import StudentPage from '#client/pages/student/StudentPage.svelte';
  import TeacherPage from '#client/pages/teacher/TeacherPage.svelte';
  import { CHECKS } from './check-fixtures.ts';
  import { REPLAYS } from './replay-fixtures.ts';
  import ReplayStage from './ReplayStage.svelte';
  import LabBoard from '#client/pages/student/board/LabBoard.svelte';
  import { boardActions, BOARDS } from './board-fixtures.ts';
  import OwnActivity from '#client/pages/student/lab/OwnActivity.svelte';
  import { OWN_ACTIVITIES } from './activity-fixtures.ts';
  import { LESSONS } from './lesson-fixtures.ts';
  import { LOBBIES } from './lobby-fixtures.ts';
  import { SPACE_TIMES } from './spacetime-fixtures.ts';
  import SpaceTimeStage from './SpaceTimeStage.svelte';
  import { STUDENTS, studentActions } from './student-fixtures.ts';
  import { TRAFFICS } from './traffic-fixtures.ts';
  import TrafficStage from './TrafficStage.svelte';
  import { pastOf, classMomentOf, TEACHERS } from './network-fixtures.ts';
  import { STARTS, teacherActions } from './teacher-fixtures.ts';

  /** One page in one state, named by the address, such as #student/alone. Without a name, it lists them all. */
  const [page = '', state = ''] = decodeURIComponent(location.hash.slice(1)).split('/');
  const FOR_CLASS = ['start', 'teacher', 'lesson', 'replay', 'traffic', 'spacetime', 'puzzles'];
  document.documentElement.dataset['for'] = FOR_CLASS.includes(page) ? 'class' : 'one';

  const PAGES = {
    lobby: LOBBIES,
    check: CHECKS,
    student: STUDENTS,
    start: STARTS,
    teacher: TEACHERS,
    traffic: TRAFFICS,
    replay: REPLAYS,
    board: BOARDS,
    lesson: LESSONS,
    'own-lesson': OWN_ACTIVITIES,
    spacetime: SPACE_TIMES,
    puzzles: new Set(['all', 'all-or-nothing', 'empty-handed']),
  };
  const all = Object.entries(PAGES).flatMap(([name, states]) => [...states.keys()].map((each) => `${name}/${each}`));
  const joined = STUDENTS.get('joined')!;
  const teacher = page === 'lesson' ? LESSONS.get(state)!() : (page === 'start' ? STARTS : TEACHERS).get(state);
</script>

{#snippet noLab()}{/snippet}

{#if page === 'student'}
  <StudentPage snapshot={STUDENTS.get(state)!} actions={studentActions} lab={noLab} />
{:else if page === 'board'}
  {const { view, activity, focus } = $derived(BOARDS.get(state)!())}
  {#snippet board()}<LabBoard {view} {activity} {focus} actions={boardActions} />{/snippet}
  <StudentPage snapshot={{ ...joined, activity }} actions={studentActions} lab={board} />
{:else if page === 'own-lesson'}
  {const activity = $derived(OWN_ACTIVITIES.get(state)!)}
  {#snippet own()}<OwnActivity {activity} actions={studentActions} server={joined.server} />{/snippet}
  <StudentPage snapshot={{ ...joined, activity }} actions={studentActions} lab={own} />
{:else if ['start', 'teacher', 'lesson'].includes(page) && teacher}
  {const past = $derived(pastOf(teacher))}
  <TeacherPage
    snapshot={teacher}
    actions={teacherActions}
    classSnapshot={{
      classMoment: classMomentOf(teacher),
      traceIndex: past,
      version: past.changeCount,
      queues: [],
    }}
  />
{:else if page === 'lobby'}
  <LobbyPage form={LOBBIES.get(state)!()} />
{:else if page === 'puzzles'}
  <PuzzlesPage address={{ hash: `#${state}` }} />
{:else if page === 'check'}
  <CheckPage findings={CHECKS.get(state)!} />
{:else if page === 'spacetime'}
  <SpaceTimeStage fixture={SPACE_TIMES.get(state)!()} />
{:else if page === 'traffic'}
  <TrafficStage fixture={TRAFFICS.get(state)!()} />
{:else if page === 'replay'}
  <ReplayStage opened={REPLAYS.get(state)!()} />
{:else}
  <ul data-states={JSON.stringify(all)}>
    {#each all as name (name)}
      <li><a href="#{name}" target="_blank">{name}</a></li>
    {/each}
  </ul>
{/if}
