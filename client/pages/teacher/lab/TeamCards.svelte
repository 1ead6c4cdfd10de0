<script lang="ts">
  import type { TeacherActivityView } from '#src/lesson/observer/activity-view.ts';
  import Fitted from '../../../ui/Fitted.svelte';
  import { shortNameList } from '../../../views/words/sentences.ts';
  import TeamsSlide from './TeamsSlide.svelte';

  /**
   * The slide while a large class plays a round. Each team has a card with a number that shows its progress (`live`,
   * a pair of the value and its label) and the players that the team waits for.
   */
  const { activity }: { activity: TeacherActivityView } = $props();
  const { cards } = $derived(activity);

  /** With more cards, there's no room for the members' names, and the number's label is only said once. */
  const MAX_LARGE_CARDS = 6;
  const isLarge = $derived(cards.length <= MAX_LARGE_CARDS);
  const MAX_COLUMNS = 6;
  /** Enough columns to make the cards about twice as wide as they are high. */
  const columnCount = $derived(
    cards.length <= 3 ? cards.length : Math.ceil(Math.sqrt(cards.length * (isLarge ? 1 : 1.6))),
  );
  /** A very large class that plays in pairs needs more cards than fit. Then teams that wait for somebody come first. */
  const MAX_CARDS = 24;
  const visibleCards = $derived.by(() => {
    const allCards = cards.map((card, team) => ({ ...card, members: activity.groups[team]!.map(({ name }) => name) }));
    if (allCards.length <= MAX_CARDS) return allCards;
    return allCards
      .toSorted((a, b) => Number(b.awaitedNames.length > 0) - Number(a.awaitedNames.length > 0))
      .slice(0, MAX_CARDS);
  });
</script>

<TeamsSlide
  {activity}
  shownCount={visibleCards.length}
  legend={!isLarge && cards[0]?.live ? `Each number says how many ${cards[0].live[1]}.` : ''}
>
  <Fitted maxFontPx={isLarge ? 34 : 26}>
    <ul style:--columns={Math.min(columnCount, MAX_COLUMNS)}>
      {#each visibleCards as { name, live, awaitedNames, isDone, members } (name)}
        <li class:waits={awaitedNames.length > 0}>
          <h3>{name}</h3>
          {#if live}<p class="live"><b>{live[0]}</b> {isLarge ? live[1] : ''}</p>{/if}
          <p class="state">
            {#if awaitedNames.length > 0}
              Waiting for {shortNameList(awaitedNames, isLarge ? 3 : 1)}
            {:else}
              {isDone ? '✓ Done with this step' : 'Playing'}
            {/if}
          </p>
          {#if isLarge}<p class="members muted">{members.join(', ')}</p>{/if}
        </li>
      {/each}
    </ul>
  </Fitted>
</TeamsSlide>

<style>
  ul {
    display: grid;
    grid-template-columns: repeat(var(--columns), minmax(0, 1fr));
    gap: 1em 1.4em;
    line-height: 1.2;
  }

  li {
    padding-top: 0.35em;
    border-top: 2px solid var(--border-subtle);
  }

  h3 {
    font-size: 1em;
    font-weight: 700;
  }

  .live b {
    font-size: 2em;
    letter-spacing: -0.02em;
  }

  .state {
    color: var(--text-muted);
  }

  .waits {
    border-color: var(--accent);
  }

  .waits .state {
    color: var(--accent);
    font-weight: 700;
  }

  .members {
    margin-top: 0.3em;
    font-size: max(1rem, 0.65em);
  }

  @media (max-width: 599px) {
    ul {
      grid-template-columns: repeat(2, minmax(0, 1fr));
    }
  }
</style>
