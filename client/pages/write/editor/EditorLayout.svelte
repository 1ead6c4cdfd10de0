<script lang="ts">
  import type { Snippet } from 'svelte';
  import type { Attachment } from 'svelte/attachments';
  import PageHeader from '../../../views/page/PageHeader.svelte';
  import Boundary from '../../../ui/Boundary.svelte';
  import type { EditorHelp } from './editor-help.ts';
  import Reference from './Reference.svelte';

  /**
   * The layout of a page for writing code: the editor in one half, and in the other the reference of types (the
   * ‘contract’) and the test results (`children`).
   */
  interface Props {
    subtitle: string;
    /** The bar above the editor. */
    files: Snippet;
    mountEditor: Attachment<HTMLElement>;
    help: EditorHelp;
    /** The buttons above the test results. */
    actions: Snippet;
    children: Snippet;
  }
  const { subtitle, files, mountEditor, help, actions, children }: Props = $props();
</script>

<div class="page">
  <PageHeader code="" {subtitle} />
  <main>
    <section class="writing" aria-label="The code">
      <div class="bar">{@render files()}</div>
      <div class="editor" {@attach mountEditor}></div>
    </section>
    <div class="contract">
      <Boundary what="the contract">
        <Reference {help} />
      </Boundary>
    </div>
    <section class="test-results" aria-label="What happened">
      <div class="bar">{@render actions()}</div>
      <Boundary what="what happened">
        {@render children()}
      </Boundary>
    </section>
  </main>
</div>

<style>
  .page {
    display: grid;
    grid-template-rows: auto minmax(0, 1fr);
    height: calc(100 * var(--vh));
  }

  main {
    display: grid;
    grid-template: auto minmax(0, 1fr) / minmax(0, 1.15fr) minmax(0, 1fr);
    min-height: 0;
  }

  .contract {
    border-bottom: 1px solid var(--border-subtle);
  }

  .writing {
    display: grid;
    grid-row: span 2;
    grid-template-rows: auto minmax(0, 1fr);
    min-height: 0;
    border-right: 1px solid var(--border-subtle);
  }

  .bar {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: var(--gap-3);
    min-height: 52px;
  }

  .writing .bar {
    justify-content: space-between;
    padding-inline: var(--gap-4);
    border-bottom: 1px solid var(--border-subtle);
  }

  .editor {
    min-height: 0;
    overflow: hidden;
  }

  .test-results {
    display: flex;
    flex-direction: column;
    gap: var(--gap-3);
    padding: var(--gap-2) var(--gap-5) var(--gap-5);
    overflow: auto;
  }

  .test-results :global(h2) {
    font-size: 1.5rem;
    font-weight: 700;
    line-height: 1.2;
    letter-spacing: -0.01em;
  }

  .test-results :global(.alarm) {
    color: var(--alarm);
  }

  .test-results :global(.good) {
    color: var(--good);
  }

  .test-results :global(.story) {
    flex: none;
  }

  @media (max-width: 899px) {
    .page {
      height: auto;
    }

    main {
      grid-template: 62vh auto auto / minmax(0, 1fr);
    }

    .writing {
      grid-row: auto;
      border-right: 0;
      border-bottom: 1px solid var(--border-subtle);
    }
  }
</style>
