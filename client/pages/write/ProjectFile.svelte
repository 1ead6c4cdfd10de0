<script lang="ts">
  import { saveFile } from '../../platform/save-file.ts';
  import Button from '../../ui/Button.svelte';

  /** The name of a project's one file, with buttons to save it and to open another. */
  interface Props {
    name: string;
    code: string;
    /** Names the file chooser for a screen reader. */
    label: string;
    onopen: (code: string) => void;
  }
  const { name, code, label, onopen }: Props = $props();
  let fileInput: HTMLInputElement;

  async function openChosenFile(): Promise<void> {
    const [file] = fileInput.files ?? [];
    fileInput.value = '';
    if (file) onopen(await file.text());
  }
</script>

<span class="small dim">{name}</span>
<span class="small">
  <Button look="plain" onclick={() => saveFile(new Blob([code]), name)}>Save it to hand in</Button>
  <Button look="plain" onclick={() => fileInput.click()}>Open…</Button>
  <input bind:this={fileInput} type="file" accept=".ts,.js,.txt" hidden onchange={openChosenFile} aria-label={label} />
</span>
