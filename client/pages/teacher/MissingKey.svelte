<script lang="ts">
  import { site } from '../../route.ts';
  import FullPageNotice from '../../views/page/FullPageNotice.svelte';

  /** Shown in place of the teacher's page if the address lacks the secret key that makes a tab the room's teacher. */
  const { code }: { code: string } = $props();
</script>

<FullPageNotice
  data-testid="refusal-no-key"
  title="The teacher’s key is missing"
  explanation="Open the whole Teach link that the server printed: it ends with # and 32 letters and digits. Or copy it in a tab that shows the teacher’s page: open ‘Class’ there, then press ‘Copy the Teach link’."
>
  <a href={site.student(code)}>Join this room as a node</a>
</FullPageNotice>
