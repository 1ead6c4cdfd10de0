<script lang="ts">
  import { masked } from '#src/room/hidden-text.ts';
  import type { Hidden } from '#src/room/hidden.ts';
  import { showAuthor, showName, showWords } from '#src/room/hiding.ts';
  import type { NodeId } from '#src/node/vocabulary.ts';
  import type { TeacherActions } from '../../../session/teacher/teacher-snapshot.ts';
  import Button from '../../../ui/Button.svelte';

  /**
   * Lists the students' names and words that the teacher has hidden, each with a button that shows it again. The class
   * sees this list, so it only gives the first letter of hidden words.
   */
  interface Props {
    hidden: Hidden;
    nameOf: (id: NodeId) => string | undefined;
    actions: Pick<TeacherActions, 'changeHidden'>;
  }
  const { hidden, nameOf, actions }: Props = $props();
  let problem = $state<string | null>(null);

  const possessiveName = (id: NodeId) => `${nameOf(id) ?? 'Somebody'}’s`;

  function maskedHint(text: string): string {
    const [firstLetter = ''] = text;
    return `‘${firstLetter}${masked(text.slice(firstLetter.length))}’`;
  }

  /** An author whose name and words are all hidden gets a single row, so their other entries are left out. */
  const hasVisibleAuthor = ({ by }: { by: NodeId }) => !hidden.authors.includes(by);
  const rows = $derived([
    ...hidden.authors.map((id) => ({ label: `All of ${possessiveName(id)} words`, unhide: showAuthor(id) })),
    ...hidden.names
      .filter(hasVisibleAuthor)
      .map(({ by }) => ({ label: `${possessiveName(by)} name`, unhide: showName(by) })),
    ...hidden.words.filter(hasVisibleAuthor).map((phrase) => ({
      label: `${possessiveName(phrase.by)} ${maskedHint(phrase.text)}`,
      unhide: showWords([phrase]),
    })),
  ]);
</script>

{#if rows.length > 0}
  <section aria-labelledby="hidden-words">
    <h2 id="hidden-words">Hidden</h2>
    <ul>
      {#each rows as { label, unhide }, index (index)}
        <li class="flex-row">
          <span class="truncate">{label}</span>
          <Button
            look="plain"
            aria-label="Show again: {label}"
            onclick={async () => (problem = await actions.changeHidden(unhide))}
          >
            Show again
          </Button>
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
