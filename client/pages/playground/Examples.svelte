<script lang="ts">
  import { EXAMPLE_GROUPS, type MergeExample } from '#src/protocols/merge/comparison/examples.ts';
  import { INITIAL_EDITS } from '../../views/playground/playground-address.ts';

  /** The merge playground's menu: examples of concurrent edits, and a fresh start for each kind of data. */
  const { current }: { current: MergeExample | null } = $props();
</script>

<nav aria-label="Examples">
  {#each EXAMPLE_GROUPS as { title, examples } (title)}
    <h2>{title}</h2>
    <ul>
      {#each examples as { name, title } (name)}
        <li><a href="#{name}" aria-current={name === current?.name ? 'page' : undefined}>{title}</a></li>
      {/each}
    </ul>
  {/each}
  <h2>Make your own</h2>
  <ul class="flex-row wrap">
    {#each Object.keys(INITIAL_EDITS) as kind (kind)}
      <li><a class="kind" href="#new-{kind}">{kind}</a></li>
    {/each}
  </ul>
</nav>

<style>
  nav {
    padding: 0 var(--gap-5) var(--gap-5);
  }

  h2 {
    padding-block: var(--gap-5) var(--gap-1);
    border-bottom: 1px solid var(--border-subtle);
  }

  a {
    display: flex;
    align-items: center;
    min-height: max(34px, var(--min-control-size));
    color: var(--text);
    text-decoration: none;
  }

  a:hover,
  .kind {
    text-decoration: underline;
  }

  .kind {
    min-width: var(--min-control-size);
    color: var(--accent);
  }

  [aria-current] {
    color: var(--accent);
    font-weight: 650;
  }
</style>
