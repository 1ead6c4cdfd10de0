<script lang="ts">
  import { masked } from '#src/room/hidden-text.ts';
  import type { Hidden } from '#src/room/hidden.ts';
  import { showAuthor, showName, showWords } from '#src/room/hiding.ts';
  import type { NodeId } from '#src/node/vocabulary.ts';
  import type { TeacherActions } from '../../../session/teacher/teacher-snapshot.ts';
  import Button from '../../../ui/Button.svelte';

  /** All that the teacher has hidden, each with a way back. The class sees this list, so it only hints at the words. */
  interface Props {
    hidden: Hidden;
    nameOf: (id: NodeId) => string | undefined;
    actions: Pick<TeacherActions, 'hide'>;
  }
  const { hidden, nameOf, actions }: Props = $props();
  let problem = $state<string | null>(null);

  const owner = (id: NodeId) => `${nameOf(id) ?? 'Somebody'}’s`;

  function hintAt(text: string): string {
    const [first = ''] = text;
    return `‘${first}${masked(text.slice(first.length))}’`;
  }

  const isShown = ({ by }: { by: NodeId }) => !hidden.authors.includes(by);
  const rows = $derived([
    ...hidden.authors.map((id) => ({ what: `All of ${owner(id)} words`, show: showAuthor(id) })),
    ...hidden.names.filter(isShown).map(({ by }) => ({ what: `${owner(by)} name`, show: showName(by) })),
    ...hidden.words
      .filter(isShown)
      .map((phrase) => ({ what: `${owner(phrase.by)} ${hintAt(phrase.text)}`, show: showWords([phrase]) })),
  ]);
</script>

{#if rows.length > 0}
  <section aria-labelledby="hidden-words">
    <h2 id="hidden-words">Hidden</h2>
    <ul>
      {#each rows as { what, show }, nth (nth)}
        <li class="beside">
          <span class="clip">{what}</span>
          <Button
            look="plain"
            aria-label="Show again: {what}"
            onclick={async () => (problem = await actions.hide(show))}>Show again</Button
          >
        </li>
      {/each}
    </ul>
    {#if problem}<p class="alarm small" role="alert">{problem}</p>{/if}
  </section>
{/if}

<style>
  li {
    justify-content: space-between;
  }
</style>
