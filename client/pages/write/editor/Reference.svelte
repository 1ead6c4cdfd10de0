<script lang="ts">
  import { scrollable } from '../../../ui/dom/scrollable.ts';
  import type { EditorHelp } from './editor-help.ts';
  import WithCode from '../WithCode.svelte';

  /** A reference beside the editor, with the types that the student's code can use. It's only computed when open. */
  const { help }: { help: EditorHelp } = $props();
  let open = $state(false);
</script>

<details bind:open>
  <summary>The contract for your code</summary>
  {#if open}
    <section aria-label="The contract" {@attach scrollable}>
      {#each help.reference() as { signature, doc, members } (signature)}
        <div>
          <h3 class={['mono', { whole: members.length === 0 }]}>{signature}</h3>
          {#if doc}<p><WithCode text={doc} /></p>{/if}
          {#if members.length > 0}
            <dl>
              {#each members as member (member.signature)}
                <dt class="mono"><b>{member.name}</b>{member.signature.slice(member.name.length)}</dt>
                <dd><WithCode text={member.doc} /></dd>
              {/each}
            </dl>
          {/if}
        </div>
      {/each}
    </section>
  {/if}
</details>

<style>
  summary {
    padding: 10px var(--gap-5);
  }

  section {
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    gap: var(--gap-4);
    max-height: calc(48 * var(--vh));
    padding: var(--gap-1) var(--gap-5) var(--gap-4);
    overflow: auto;
    overflow-wrap: anywhere;
  }

  h3 {
    color: var(--text);
    font-size: var(--size-text);
    font-weight: 700;
    text-wrap: wrap;
  }

  .whole,
  dt {
    font-size: var(--size-small);
    font-weight: 400;
  }

  dt {
    margin-top: var(--gap-2);
    padding-inline-start: var(--gap-4);
    text-indent: calc(-1 * var(--gap-4));
  }

  dd {
    padding-inline-start: var(--gap-4);
  }

  p,
  dd {
    color: var(--text-muted);
  }
</style>
