<script lang="ts">
  import { site } from '../../route.ts';
  import FullPageNotice from './FullPageNotice.svelte';
</script>

<FullPageNotice
  data-testid="not-found"
  title="No such page"
  explanation="This address leads nowhere. A room’s address ends with its six letters, like /r/K7MHTA."
>
  <a href={site.home}>To the start</a>
</FullPageNotice>
