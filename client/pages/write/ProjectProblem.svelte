<script lang="ts">
  import type { CodeProblem } from '../../sandbox/requests.ts';

  /** Shows an error that stopped a student's whole file from running. */
  const { problem }: { problem: CodeProblem } = $props();
</script>

<div role="alert">
  <h2 class="alarm">It stopped{problem.line === null ? '' : ` at line ${problem.line}`}.</h2>
  <p>{problem.message}</p>
</div>
