<script lang="ts">
  import type { Snippet } from 'svelte';
  import { site } from '../../route.ts';
  import type { JoinPhase, ServerStatus } from '../../session/connection/room-connection.ts';
  import Button from '../../ui/Button.svelte';
  import FullPageNotice from '../page/FullPageNotice.svelte';
  import NodeDisc from '../marks/NodeDisc.svelte';
  import { NO_WEBRTC_ADVICE } from '../words/browser-words.ts';
  import { isPermanent, refusalTitle } from './refusal-titles.ts';

  /**
   * Fills the page while the tab isn't in a room, and says why: it has no WebRTC, it's waiting for the signalling
   * server to admit it ('entering'), or the server has refused or removed it. `phase.code` then names the reason.
   */
  interface Props {
    phase: Exclude<JoinPhase, { status: 'inside' }>;
    /** The state of the connection to the signalling server. */
    server: ServerStatus;
    /** The room's code. Empty if it isn't known yet. */
    code: string;
    onretry: () => void;
    /** Replaces 'Try again' and the link to the start page. */
    actions?: Snippet | undefined;
  }
  const { phase, server, code, onretry, actions }: Props = $props();
  const roomText = $derived(code === '' ? 'the room' : `room ${code}`);
</script>

{#if phase.status === 'no-webrtc'}
  <FullPageNotice
    title="This browser has no WebRTC"
    explanation="Nodes need it to talk to each other. {NO_WEBRTC_ADVICE}"
  />
{:else if phase.status === 'entering' && server === 'gone'}
  <FullPageNotice
    title="The server does not answer"
    explanation="Nobody can let this tab in without it. Check that you are in the same Wi-Fi as your teacher. This page keeps knocking by itself."
  >
    <Button look="main" onclick={onretry}>Try again now</Button>
  </FullPageNotice>
{:else if phase.status === 'entering'}
  <FullPageNotice title="Entering {roomText}" explanation="The server is being asked who else is there.">
    {#snippet mark()}<NodeDisc look="joining" size={64} />{/snippet}
  </FullPageNotice>
{:else}
  <FullPageNotice data-testid="refusal-{phase.code}" title={refusalTitle(phase.code)} explanation={phase.message}>
    {#if actions}
      {@render actions()}
    {:else if phase.status === 'refused' && !isPermanent(phase.code)}
      <Button look="main" onclick={onretry}>Try again</Button>
    {:else}
      <!-- The demo has no server, so there are no other rooms to enter. -->
      <a href={site.home}>{site.hasServer ? 'Enter another code' : 'Start a class of your own'}</a>
    {/if}
  </FullPageNotice>
{/if}
