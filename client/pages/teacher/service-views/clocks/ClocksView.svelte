<script lang="ts">
  import { untrack } from 'svelte';
  import { writtenNotesOf, type WrittenNote } from '#src/protocols/notes/history.ts';
  import type { NodeId } from '#src/node/vocabulary.ts';
  import { shownWords } from '#src/room/hidden.ts';
  import { classAuthors, nthAuthor, type Author } from '../../../../views/board/authors.ts';
  import Button from '../../../../ui/Button.svelte';
  import { getHidden } from '../../../../views/hidden-words.ts';
  import { drawnMesh } from '../../../../views/mesh/drawn-mesh.ts';
  import { NOTES } from '../../../../session/student/things-to-say.ts';
  import {
    eventsInLab,
    noteDiagram,
    notesSentence,
    pairWorthComparing,
    noteWords,
    vectorsPanel,
  } from './note-diagram.ts';
  import NoteTimeline from './NoteTimeline.svelte';
  import TwoNotes from './TwoNotes.svelte';
  import { activeSimulatedStudents, type ServiceViewProps } from '../service-view.ts';
  import ServiceViewLayout from '../ServiceViewLayout.svelte';
  import Choice from '../../../../ui/Choice.svelte';
  import ServicePicture from '../ServicePicture.svelte';
  import { say } from '#src/room/slides/words.ts';

  /**
   * The view of vector clocks. Students send each other notes, and this compares two of their vectors.
   * While the lab ‘Which came first?’ is open, it shows that lab's notes instead of those that students write freely.
   */
  const viewProps: ServiceViewProps = $props();
  const hidden = getHidden();
  const { classSnapshot, activity, teacher, pageState } = $derived(viewProps);
  const { classMoment, traceIndex } = $derived(classSnapshot);
  const lab = $derived(activity?.name === 'what-came-first' && activity.groups.length > 0 ? activity : null);
  /** The teacher raises the edition to reset all clocks. It's null in a recording. */
  const edition = $derived(teacher?.snapshot.roomState.choices.notesEdition ?? null);

  /**
   * The events that the nodes' protocol has recorded (annotations) up to the moment shown. That moment changes four
   * times a second, but `history`, the list of written notes, is only rebuilt when `eventCount` has changed.
   */
  const events = $derived.by(() => {
    const now = classMoment.at;
    return traceIndex.annotationsOf(lab?.name ?? 'notes').filter(({ at }) => at <= now);
  });
  const eventCount = $derived(events.length);
  const labRound = $derived(lab?.round ?? null);
  /**
   * The ids of the selected node's team, or else of the first team. They're joined into a string, which Svelte compares
   * by value, so that `history` isn't rebuilt for an equal array.
   */
  const teamIdsText = $derived.by(() => {
    const selectedTeam = lab?.groups.find((team) => team.some(({ id }) => id === pageState.selection.nodes[0]));
    return (selectedTeam ?? lab?.groups[0] ?? []).map(({ id }) => id).join();
  });
  const history = $derived.by(() => {
    void eventCount;
    const allEvents = untrack(() => events);
    if (labRound === null) return writtenNotesOf(allEvents, edition);
    // A lab's notes have no edition.
    return writtenNotesOf(eventsInLab(allEvents, labRound, new Set(teamIdsText.split(',') as NodeId[])), null);
  });

  let chosenKeys = $state.raw<readonly string[]>([]);
  /**
   * Freezes the diagram: the key of the last note that it may show, and whether the teacher got there with ‹ or ›. Null
   * while the diagram follows new notes.
   */
  let frozenAt = $state.raw<{ readonly lastKey: string; readonly hasStepped: boolean } | null>(null);
  const visibleCount = $derived(history.findIndex(({ key }) => key === frozenAt?.lastKey) + 1 || history.length);
  const visibleNotes = $derived(history.slice(0, visibleCount));
  const suggestedPair = $derived(pairWorthComparing(visibleNotes, frozenAt?.hasStepped));

  /** The order of the diagram's rows. It goes through a string for the same reason as `teamIdsText`. */
  const rowOrderText = $derived(classMoment.nodes.map(({ id }) => id).join());
  const rowOrder = $derived(rowOrderText.split(',') as NodeId[]);
  const diagram = $derived(noteDiagram(visibleNotes, suggestedPair, rowOrder));
  const chosenNotes = $derived(chosenKeys.flatMap((key) => diagram.notes.find((note) => note.key === key) ?? []));
  const comparedNotes = $derived(chosenNotes.length > 0 ? chosenNotes : (suggestedPair ?? visibleNotes));
  const classAuthorOf = $derived(classAuthors(new Map(classMoment.nodes.map(({ id, name }) => [id, name]))));

  /** A node's name and colour. The colour goes by its row, so that no two entries of a vector have the same. */
  function authorOf(id: NodeId): Author {
    const { name } = classAuthorOf(id)!;
    const row = diagram.rows.findIndex((row) => row.id === id);
    return row === -1 ? { name, colour: 'var(--text)', underline: 'solid' } : nthAuthor(row, name);
  }

  const mesh = $derived.by(() => {
    const baseMesh = drawnMesh(classMoment, lab);
    const isInDiagram = (id: NodeId) => diagram.rows.some((row) => row.id === id);
    const colorOf = (id: NodeId) =>
      panel === 'timeline' && isInDiagram(id) ? authorOf(id).colour : 'var(--border-strong)';
    return { ...baseMesh, nodes: baseMesh.nodes.map((node) => ({ ...node, role: null, color: colorOf(node.id) })) };
  });

  const headline = $derived.by(() => {
    const [a, b] = comparedNotes.map((note) => ({ ...note, text: shownWords(hidden(), note.author, note.text) }));
    if (a === undefined)
      return lab
        ? 'Everyone is about to ask everyone a question.'
        : 'There’s no note yet. Send one to a classmate from your phone.';
    if (b !== undefined) return notesSentence(a, b);
    return chosenNotes.length > 0
      ? say`Select another note, to compare it with ${noteWords(a)}.`
      : say`${noteWords(a)} is the first note.`;
  });

  const PANELS = [
    { value: 'vectors', name: 'Two vectors' },
    { value: 'timeline', name: 'Timeline' },
  ] as const;
  let panel = $state<'vectors' | 'timeline'>('vectors');

  function select({ key }: WrittenNote): void {
    frozenAt ??= { lastKey: history[visibleCount - 1]!.key, hasStepped: false };
    const keys = chosenNotes.map((note) => note.key);
    if (keys.includes(key)) chosenKeys = keys.filter((other) => other !== key);
    else chosenKeys = keys.length === 1 ? [...keys, key] : [key];
  }

  /** The index in `history` of the later note of `suggestedPair`. */
  const laterNoteIndex = $derived(suggestedPair ? history.indexOf(suggestedPair[1]) : 0);

  function stepBy(offset: 1 | -1): void {
    chosenKeys = [];
    frozenAt = { lastKey: history[laterNoteIndex + offset]!.key, hasStepped: true };
  }

  function backToNow(): void {
    chosenKeys = [];
    frozenAt = null;
  }

  /** Outside the lab, notes travel as this protocol's messages. */
  const NOTES_TRANSPORT = 'gossip';

  const isOffline = $derived(teacher?.snapshot.server !== 'connected');
  const simulatedNodes = $derived(teacher ? activeSimulatedStudents(teacher.snapshot) : []);

  /** Picks among the first three simulated students, so that their notes are often causally related. */
  function simulateNote(): void {
    const writers = simulatedNodes.slice(0, 3);
    const senderIndex = Math.floor(writers.length * Math.random());
    const receiverIndex = (senderIndex + 1 + Math.floor((writers.length - 1) * Math.random())) % writers.length;
    const text = NOTES[history.length % NOTES.length]!;
    void teacher!.pageState.networkTools.sendAndReport([
      { do: 'act', act: { do: 'note', id: writers[senderIndex]!.id, to: writers[receiverIndex]!.id, text } },
    ]);
  }

  async function startAgain(): Promise<void> {
    backToNow();
    const choices = { notesEdition: edition! + 1 };
    teacher!.pageState.networkTools.problem = await teacher!.actions.change({ do: 'choose', choices });
  }
</script>

{#snippet controls()}
  <div class="flex-row">
    {#if simulatedNodes.length > 1}<Button disabled={isOffline} onclick={simulateNote}>Simulate a note</Button>{/if}
    <Button look="plain" disabled={isOffline} onclick={() => void startAgain()}>Start again</Button>
  </div>
{/snippet}

<ServiceViewLayout
  service="clocks"
  {viewProps}
  {headline}
  {mesh}
  protocol={lab?.name ?? NOTES_TRANSPORT}
  meshShare={panel === 'vectors' ? 0.38 : 0.28}
  controls={activity ? undefined : controls}
>
  <div class="flex-row wrap tool bar">
    <Choice label="Beside the class" options={PANELS} chosen={panel} onchoose={(name) => (panel = name)} />
    {#if history.length > 0}
      <span class="flex-row">
        {#if frozenAt !== null}<Button look="plain" onclick={backToNow}>Back to now</Button>{/if}
        <Button look="plain" aria-label="Earlier notes" disabled={laterNoteIndex <= 1} onclick={() => stepBy(-1)}
          >‹</Button
        >
        <Button
          look="plain"
          aria-label="Later notes"
          disabled={laterNoteIndex === history.length - 1}
          onclick={() => stepBy(1)}>›</Button
        >
      </span>
    {/if}
  </div>
  {#if history.length === 0}
    <p class="rules">
      <b>To write,</b> add 1 in your own column. <b>To read,</b> keep the larger number of each column.
    </p>
  {:else if panel === 'vectors'}
    <ServicePicture
      panel={vectorsPanel(
        comparedNotes,
        diagram.rows.map(({ id }) => id),
      )}
      cast={classMoment.nodes}
    />
  {:else}<div class="notes">
      <NoteTimeline {diagram} selected={comparedNotes} {authorOf} onselect={select} />
      <p class="entries muted">
        Below each name is its vector at the start. The entries are
        {#each diagram.rows as { id } (id)}<b style:color={authorOf(id).colour}>{authorOf(id).name}</b>{/each}
      </p>
      {#if comparedNotes.length === 2}<TwoNotes
          a={comparedNotes[0]!}
          b={comparedNotes[1]!}
          ids={diagram.rows.map(({ id }) => id)}
          {authorOf}
        />{/if}
    </div>{/if}
</ServiceViewLayout>

<style>
  .notes {
    display: grid;
    grid-template: minmax(160px, 1fr) auto minmax(0, auto) / minmax(0, 1fr);
    gap: var(--gap-1);
    flex: 1;
    padding-inline-end: var(--gap-1);
  }

  .entries {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: 0 0.6em;
    font-size: clamp(var(--size-small), 1.4cqw, 1.4rem);
  }

  .rules {
    font-size: 23px;
  }

  .bar {
    justify-content: space-between;
  }

  .entries {
    margin-bottom: var(--gap-1);
  }
</style>
