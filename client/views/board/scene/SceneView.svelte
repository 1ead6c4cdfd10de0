<script lang="ts">
  import type { ScenePicture } from '#src/lesson/board-scene/picture.ts';
  import AwayRows from './AwayRows.svelte';
  import Things from './Things.svelte';

  /**
   * Draws one step of the board's scene: a guided exercise in which students add short texts (‘things’) to a list, are
   * split into two sides, and see what a merge keeps. All sizes are relative to the inherited font size.
   */
  interface Props {
    /**
     * The step's content. `why` explains the headline, and `answers` are those of a prediction. `lists` have their
     * things as `chips`, with the partition drawn between them if `hasWall`. `scores` are counts in words.
     */
    picture: ScenePicture;
    /** True on the projector, where the scene fills its box and never scrolls. Otherwise it's as tall as it needs. */
    fitsBox?: boolean;
    /** On a phone, the id of the student's own node, whose things are outlined. */
    ownId?: string | undefined;
  }
  const { picture, fitsBox = false, ownId }: Props = $props();
  const {
    headline,
    why,
    answers,
    lists,
    hasWall,
    decisions,
    scores,
    away: unpluggedRows,
    footnotes,
  } = $derived(picture);

  /** These font sizes are tried in turn. Things are only left out if they don't fit at the smallest. */
  const SIZES_EM = [1.7, 1.45, 1.25, 1.05];
  /** Things only show their authors' names if they are this few and this large. */
  const AUTHOR_NAME_LIMITS = { maxThings: 6, minEm: 1.25 };

  const stepKey = $derived(`${headline} ${lists.length}`);
  /** Resets at each step. Within a step it only shrinks, so that the scene doesn't flicker while the class writes. */
  let fontEm = $derived((void stepKey, SIZES_EM[0]!));
  const onoverflow = (overflowedEm: number) => (fontEm = SIZES_EM.find((size) => size < overflowedEm) ?? overflowedEm);
  const showsAuthors = $derived(
    fitsBox &&
      fontEm >= AUTHOR_NAME_LIMITS.minEm &&
      lists.every(({ chips }) => chips.length <= AUTHOR_NAME_LIMITS.maxThings),
  );
</script>

<div class="scene" class:fitted={fitsBox}>
  <h2 aria-live="polite">{headline}</h2>
  {#if why}<p class="why">{why}</p>{/if}
  {#if answers.length > 0}
    <ol>
      {#each answers as answer, nth (answer)}<li><span class="muted">{'ABCD'[nth]}</span> {answer}</li>{/each}
    </ol>
  {/if}
  <!-- How each merge engine has settled two conflicts: one side removed a thing that the other added again, and each
       side named its own team captain. `dropped` has the names that lost, and `rule` says why. -->
  {#if decisions}
    <table class="ruled">
      <thead>
        <tr>
          <td></td>
          <th scope="col">{decisions.thing}</th>
          <th scope="col">The captain</th>
        </tr>
      </thead>
      <tbody>
        {#each decisions.rows as { engine, thing, captain } (engine)}
          <tr>
            <th scope="row">{engine}</th>
            <td
              ><b class:alarm={thing.result === 'gone'}>{thing.result}</b> <small class="muted">{thing.rule}</small></td
            >
            <td>
              <b>{captain.result}</b>
              {#if captain.dropped}<del class="alarm">{captain.dropped}</del>{/if}
              <small class="muted">{captain.rule}</small>
            </td>
          </tr>
        {/each}
      </tbody>
    </table>
  {/if}
  {#if lists.length > 0}
    <div data-testid="lists-{hasWall ? 'apart' : 'together'}" class="lists" class:wall={hasWall}>
      {#each lists as { side, title, status, detail, chips } (side)}
        <div class="list" role="group" aria-label={title}>
          <h3 data-testid="writers"><b class={side}>{title}</b>{status && ` · ${status}`}</h3>
          {#if detail}<p class="detail">{detail}</p>{/if}
          <div class="things">
            <Things {chips} autoFit={fitsBox ? { em: fontEm, onoverflow } : null} {ownId} {showsAuthors} />
          </div>
        </div>
      {/each}
    </div>
  {/if}
  {#if unpluggedRows.length > 0}<div class="away">
      <AwayRows title="Written while unplugged" rows={unpluggedRows} />
    </div>{/if}
  {#if scores.length > 0}
    <p class="scores" role="status">
      {#each scores as score (score)}<b data-testid="score">{score}</b>{/each}
    </p>
  {/if}
  {#if footnotes.length > 0}
    <div class="notes">
      {#each footnotes as note (note)}<p>{note}</p>{/each}
    </div>
  {/if}
</div>

<style>
  .scene {
    display: flex;
    flex-direction: column;
    gap: 0.55em;
    line-height: 1.25;
  }

  h2 {
    color: var(--text);
    font-size: 1.2em;
    font-weight: 700;
    letter-spacing: -0.02em;
    line-height: 1.12;
  }

  h3 {
    font-size: 1.1em;
    font-weight: 400;
  }

  .blue {
    color: var(--hue-blue);
  }

  .pink {
    color: var(--hue-pink);
  }

  .lists {
    display: grid;
    grid-template-columns: repeat(auto-fit, minmax(min(16em, 100%), 1fr));
    gap: 0.8em 0;
  }

  .list {
    display: flex;
    flex-direction: column;
    gap: 0.15em;
    min-width: 0;
  }

  .detail,
  .away,
  .notes {
    font-size: 0.85em;
  }

  .things {
    margin-top: 0.2em;
  }

  .scores {
    display: flex;
    flex-wrap: wrap;
    gap: 0 2em;
  }

  li {
    padding-block: 0.4em;
    border-bottom: 1px solid var(--border-subtle);
    font-size: 1.4em;
  }

  li span {
    margin-inline-end: 0.6em;
  }

  .ruled :is(th, td) {
    padding: 0.3em 0.6em 0.3em 0;
    overflow-wrap: normal;
  }

  thead th {
    font-weight: 700;
  }

  small {
    display: block;
    font-size: 0.85em;
  }

  .fitted {
    height: 100%;
  }

  .fitted h2 {
    font-size: 1.75em;
    text-wrap: pretty;
  }

  .fitted .why,
  .fitted .scores,
  .fitted .ruled {
    font-size: 1.12em;
  }

  .fitted .lists {
    flex: 1 1 0;
    grid-template: minmax(0, 1fr) / none;
    grid-auto-columns: minmax(0, 1fr);
    grid-auto-flow: column;
    min-height: 0;
    margin-top: 0.25em;
  }

  .fitted .list + .list {
    margin-inline-start: 0.6em;
    padding-inline-start: 0.8em;
    border-inline-start: 0.16em dashed transparent;
  }

  .fitted .wall .list + .list {
    border-color: var(--partition-color);
  }

  .fitted .things {
    flex: 1 1 0;
    display: grid;
    grid-template: minmax(0, 1fr) / minmax(0, 1fr);
    min-height: 0;
  }

  .fitted small {
    display: inline;
    margin-inline-start: 0.3em;
    font-size: 0.76em;
  }
</style>
