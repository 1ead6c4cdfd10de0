<script lang="ts">
  import { saveFile } from '../../../platform/save-file.ts';
  import Button from '../../../ui/Button.svelte';

  /** A button that saves an anonymous diagnostic report about the class's devices, to attach to a bug report. */
  interface Props {
    createReport: () => string;
  }
  const { createReport }: Props = $props();

  // The file is meant to be posted in public, so its name doesn't have the room's code.
  const save = () => saveFile(new Blob([createReport()], { type: 'text/plain;charset=utf-8' }), 'netsplit-report.txt');
</script>

<section class="stack" aria-labelledby="field-report">
  <h2 id="field-report">Trouble with phones?</h2>
  <p class="muted">
    A report lists the class’s browsers, links, sleeps and errors, without names or addresses. Attach it when you tell
    us of a bug.
  </p>
  <p><Button onclick={save}>Save a report</Button></p>
</section>
