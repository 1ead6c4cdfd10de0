<script lang="ts">
  import { untrack } from 'svelte';
  import { historyOf, type WrittenNote } from '#src/protocols/notes/history.ts';
  import type { NodeId } from '#src/node/vocabulary.ts';
  import { shownWords } from '#src/room/hidden.ts';
  import { classAuthors, nthAuthor, type Author } from '../../../../views/board/authors.ts';
  import Button from '../../../../ui/Button.svelte';
  import { getHidden } from '../../../../views/hidden-words.ts';
  import { drawnMesh } from '../../../../views/mesh/drawn-mesh.ts';
  import { NOTES } from '../../../../session/student/things-to-say.ts';
  import { eventsInLab, noteDiagram, notesSentence, pairWorthComparing } from './note-diagram.ts';
  import NoteTimeline from './NoteTimeline.svelte';
  import TwoNotes from './TwoNotes.svelte';
  import { simulatedStudents, type WatchProps } from '../watch.ts';
  import WatchLayout from '../WatchLayout.svelte';

  /** Two of the class's notes compared, in a diagram of those around them. */
  const watch: WatchProps = $props();
  const hidden = getHidden();
  const { classSnapshot, lesson, teacher, pageState } = $derived(watch);
  const { scene, traceIndex } = $derived(classSnapshot);
  const lab = $derived(lesson?.name === 'what-came-first' && lesson.groups.length > 0 ? lesson : null);
  const edition = $derived(teacher?.snapshot.network.choices.notesEdition ?? null);

  /** A new scene arrives four times a second, but the history is only rebuilt when the events have changed. */
  const events = $derived.by(() => {
    const now = scene.at;
    return traceIndex.notesOf(lab?.name ?? 'notes').filter(({ at }) => at <= now);
  });
  const eventCount = $derived(events.length);
  const labRound = $derived(lab?.round ?? null);
  /**
   * The ids of the selected node's team, or else the first team's. Joined, so that it only changes if the team does.
   */
  const team = $derived.by(() => {
    const group = lab?.groups.find((players) => players.some(({ id }) => id === pageState.selection.nodes[0]));
    return (group ?? lab?.groups[0] ?? []).map(({ id }) => id).join();
  });
  const history = $derived.by(() => {
    void eventCount;
    const all = untrack(() => events);
    if (labRound === null) return historyOf(all, edition);
    return historyOf(eventsInLab(all, labRound, new Set(team.split(',') as NodeId[])), null);
  });

  /** The keys of the notes that the teacher has selected. */
  let chosenKeys = $state.raw<readonly string[]>([]);
  /** Holds the diagram still: the last note that counts, and whether the teacher has stepped to it. Null while it's live. */
  let held = $state.raw<{ readonly lastKey: string; readonly hasStepped: boolean } | null>(null);
  const end = $derived(history.findIndex(({ key }) => key === held?.lastKey) + 1 || history.length);
  const past = $derived(history.slice(0, end));
  const pair = $derived(pairWorthComparing(past, held?.hasStepped));

  const orderText = $derived(scene.nodes.map(({ id }) => id).join());
  const order = $derived(orderText.split(',') as NodeId[]);
  const diagram = $derived(noteDiagram(past, pair, order));
  const chosen = $derived(chosenKeys.flatMap((key) => diagram.notes.find((note) => note.key === key) ?? []));
  const selected = $derived(chosen.length > 0 ? chosen : (pair ?? past));
  const classAuthorOf = $derived(classAuthors(new Map(scene.nodes.map(({ id, name }) => [id, name]))));

  /** Colours a node by its row, not as elsewhere: each entry of a vector needs a colour of its own. */
  function authorOf(id: NodeId): Author {
    const { name } = classAuthorOf(id)!;
    const row = diagram.rows.findIndex((row) => row.id === id);
    return row === -1 ? { name, colour: 'var(--ink)', line: 'solid' } : nthAuthor(row, name);
  }

  const mesh = $derived.by(() => {
    const baseMesh = drawnMesh(scene, lab);
    const isInDiagram = (id: NodeId) => diagram.rows.some((row) => row.id === id);
    const colorOf = (id: NodeId) => (isInDiagram(id) ? authorOf(id).colour : 'var(--mark)');
    return { ...baseMesh, nodes: baseMesh.nodes.map((node) => ({ ...node, role: null, color: colorOf(node.id) })) };
  });

  const sentence = $derived.by(() => {
    const [a, b] = selected.map((note) => ({ ...note, text: shownWords(hidden(), note.by, note.text) }));
    if (a === undefined)
      return lab
        ? 'Everyone is about to ask everyone a question.'
        : 'There’s no note yet. Send one to a classmate from your phone.';
    if (b !== undefined) return notesSentence(a, b, (id) => authorOf(id).name);
    const { name } = authorOf(a.by);
    return chosen.length > 0
      ? `Select another note, to compare it with ${name}’s.`
      : `${name} has written the first note.`;
  });

  function select({ key }: WrittenNote): void {
    held ??= { lastKey: history[end - 1]!.key, hasStepped: false };
    const keys = chosen.map((note) => note.key);
    if (keys.includes(key)) chosenKeys = keys.filter((other) => other !== key);
    else chosenKeys = keys.length === 1 ? [...keys, key] : [key];
  }

  /** The index of the later note of the pair. */
  const position = $derived(pair ? history.indexOf(pair[1]) : 0);

  function stepBy(notes: 1 | -1): void {
    chosenKeys = [];
    held = { lastKey: history[position + notes]!.key, hasStepped: true };
  }

  function backToNow(): void {
    chosenKeys = [];
    held = null;
  }

  const disabled = $derived(teacher?.snapshot.server !== 'connected');
  const simulated = $derived(teacher ? simulatedStudents(teacher.snapshot) : []);

  /** Picks among the first three simulated students, so that their notes are often causally related. */
  function simulateNote(): void {
    const writers = simulated.slice(0, 3);
    const from = Math.floor(writers.length * Math.random());
    const to = (from + 1 + Math.floor((writers.length - 1) * Math.random())) % writers.length;
    const text = NOTES[history.length % NOTES.length]!;
    void teacher!.pageState.networkTools.perform([
      { do: 'act', act: { do: 'note', id: writers[from]!.id, to: writers[to]!.id, text } },
    ]);
  }

  async function startAgain(): Promise<void> {
    backToNow();
    const choices = { notesEdition: edition! + 1 };
    teacher!.pageState.networkTools.problem = await teacher!.actions.change({ do: 'choose', choices });
  }
</script>

{#snippet controls()}
  <div class="beside">
    {#if simulated.length > 1}<Button {disabled} onclick={simulateNote}>Simulate a note</Button>{/if}
    <Button look="plain" {disabled} onclick={() => void startAgain()}>Start again</Button>
  </div>
{/snippet}

<WatchLayout
  name="clocks"
  {watch}
  {sentence}
  {mesh}
  protocol={lab?.name ?? 'gossip'}
  meshShare={0.28}
  controls={lesson ? undefined : controls}
>
  <div class="notes">
    <p class="rules">
      <span><b>To write,</b> add 1 to your own entry. <b>To read,</b> take the larger of each entry.</span>
      {#if history.length > 0}
        <span class="beside tool">
          {#if held !== null}<Button look="plain" onclick={backToNow}>Back to now</Button>{/if}
          <Button look="plain" aria-label="Earlier notes" disabled={position <= 1} onclick={() => stepBy(-1)}>‹</Button>
          <Button
            look="plain"
            aria-label="Later notes"
            disabled={position === history.length - 1}
            onclick={() => stepBy(1)}>›</Button
          >
        </span>
      {/if}
    </p>
    {#if history.length > 0}
      <NoteTimeline {diagram} {selected} {authorOf} onselect={select} />
      <p class="entries dim">
        Below each name is its vector at the start. The entries are
        {#each diagram.rows as { id } (id)}<b style:color={authorOf(id).colour}>{authorOf(id).name}</b>{/each}
      </p>
      {#if selected.length === 2}<TwoNotes
          a={selected[0]!}
          b={selected[1]!}
          ids={diagram.rows.map(({ id }) => id)}
          {authorOf}
        />{/if}
    {/if}
  </div>
</WatchLayout>

<style>
  .notes {
    display: grid;
    grid-template: auto minmax(160px, 1fr) auto minmax(0, auto) / minmax(0, 1fr);
    gap: var(--gap-1);
    height: 100%;
    padding-inline-end: var(--gap-1);
  }

  .rules,
  .entries {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: 0 0.6em;
    font-size: clamp(var(--size-small), 1.4cqw, 1.4rem);
  }

  .rules {
    justify-content: space-between;
  }

  .entries {
    margin-bottom: var(--gap-1);
  }
</style>
