<script lang="ts">
  import { onMount, type Snippet } from 'svelte';
  import { saveFile } from '../../platform/save-file.ts';
  import Button from '../../ui/Button.svelte';
  import FileButton from '../../ui/FileButton.svelte';
  import EditorLayout from './editor/EditorLayout.svelte';
  import type { ProjectEditor } from './editor/project-editor.ts';

  /**
   * The frame of the pages ‘Build Raft’ and ‘Build a CRDT’: the student's only file in an editor, with buttons to save
   * it, to open another, and to test it. `children` are the test results.
   */
  interface Props {
    title: string;
    /** Its `workbench` holds the code and the results, and its `help` the completions and the reference of types. */
    editor: ProjectEditor;
    /** Shown next to the button ‘Try it’, which runs the tests. */
    status: Snippet;
    children: Snippet;
  }
  const { title, editor, status, children }: Props = $props();
  const { workbench, help } = $derived(editor);
  const { file: fileName } = $derived(workbench.project);

  const openFile = async (file: File) => editor.replaceCode(await file.text());

  onMount(() => () => editor.workbench.removeSandboxes());
</script>

<svelte:head><title>{title} · Netsplit</title></svelte:head>

{#snippet files()}
  <span class="small muted">{fileName}</span>
  <span class="small">
    <Button look="plain" onclick={() => saveFile(new Blob([workbench.code]), fileName)}>Save it to hand in</Button>
    <FileButton look="plain" accept=".ts,.js,.txt" onopen={openFile}>Open…</FileButton>
  </span>
{/snippet}

{#snippet actions()}
  <Button look="main" title="Ctrl+Enter" onclick={editor.tryCode} disabled={workbench.isTrying}>Try it</Button>
  {@render status()}
{/snippet}

<EditorLayout subtitle={title} {files} mountEditor={editor.mount} {help} {actions}>{@render children()}</EditorLayout>
