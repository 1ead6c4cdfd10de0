<script lang="ts">
  import { onMount, type Snippet } from 'svelte';
  import { saveFile } from '../../platform/save-file.ts';
  import Button from '../../ui/Button.svelte';
  import EditorLayout from './editor/EditorLayout.svelte';
  import type { ProjectEditor } from './editor/project-editor.ts';

  /** A project's page: its one file in the editor, with buttons to save it, to open another, and to try it. */
  interface Props {
    title: string;
    editor: ProjectEditor;
    /** Names the file chooser for a screen reader. */
    fileLabel: string;
    /** Stands beside ‘Try it’. */
    status: Snippet;
    children: Snippet;
  }
  const { title, editor, fileLabel, status, children }: Props = $props();
  const { bench, help } = $derived(editor);
  const { file } = $derived(bench.project);
  let fileInput = $state<HTMLInputElement>();

  async function openChosenFile({ currentTarget: input }: { currentTarget: HTMLInputElement }): Promise<void> {
    const [chosen] = input.files ?? [];
    input.value = '';
    if (chosen) editor.open(await chosen.text());
  }

  onMount(() => () => editor.bench.remove());
</script>

<svelte:head><title>{title} · Netsplit</title></svelte:head>

{#snippet files()}
  <span class="small dim">{file}</span>
  <span class="small">
    <Button look="plain" onclick={() => saveFile(new Blob([bench.code]), file)}>Save it to hand in</Button>
    <Button look="plain" onclick={() => fileInput?.click()}>Open…</Button>
    <input
      bind:this={fileInput}
      type="file"
      accept=".ts,.js,.txt"
      hidden
      onchange={openChosenFile}
      aria-label={fileLabel}
    />
  </span>
{/snippet}

{#snippet actions()}
  <Button look="main" title="Ctrl+Enter" onclick={editor.attempt} disabled={bench.isTrying}>Try it</Button>
  {@render status()}
{/snippet}

<EditorLayout subtitle={title} {files} mountEditor={editor.mount} {help} {actions}>{@render children()}</EditorLayout>
