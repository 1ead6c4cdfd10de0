<script lang="ts">
  import { onMount, untrack } from 'svelte';
  import type { RoomCode } from '#src/node/vocabulary.ts';
  import { TeacherSession } from '../../session/teacher/teacher.svelte.ts';
  import Boundary from '../../ui/Boundary.svelte';
  import { wordsOnScreen } from './hiding/words-on-screen.ts';
  import { isSecondWindow } from './presenting/presenter.svelte.ts';
  import TeacherPage from './TeacherPage.svelte';
  import { VIEW_DOWNLOADS } from './view-downloads.ts';

  /** Owns the teacher's session (the connections and the state), and has `TeacherPage` draw it. */
  interface Props {
    code: RoomCode;
    /** The secret that proves to the server that this tab is the room's teacher. */
    key: string;
  }
  const props: Props = $props();
  // A tab never changes its room.
  const session = untrack(() => new TeacherSession(props.code, props.key, { offersToLead: !isSecondWindow() }));
  session.wordsOnScreen = wordsOnScreen;
  session.viewDownloads = VIEW_DOWNLOADS;

  onMount(() => {
    session.start();
    return () => session.stop();
  });
</script>

<!-- The session lives outside this boundary, so the lesson and its recording go on if an error replaces the page. -->
<Boundary what="this page">
  <TeacherPage snapshot={session.snapshot} actions={session} classSnapshot={session.classSnapshot} />
</Boundary>
