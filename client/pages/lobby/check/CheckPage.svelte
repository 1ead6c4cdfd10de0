<script lang="ts">
  import type { CheckFindings } from './connection-check.svelte.ts';
  import Button from '../../../ui/Button.svelte';
  import FullPageNotice from '../../../views/page/FullPageNotice.svelte';
  import OtherAddresses from '../../../views/join/OtherAddresses.svelte';
  import QrCode from '../../../views/join/QrCode.svelte';
  import { checkLinesOf, overallVerdictOf } from './check-words.ts';
  import OddDevices from './OddDevices.svelte';

  /**
   * Shows whether a class can work on this network, for the person who looks after it: a verdict, a line for each test,
   * and a QR code with which more devices join the check.
   */
  interface Props {
    findings: CheckFindings;
  }
  const { findings }: Props = $props();

  const lines = $derived(checkLinesOf(findings));
  const verdict = $derived(overallVerdictOf(findings, lines));
  const hasOtherDevices = $derived(findings.paths.length > 0);
  /** Empty until the user picks one of the server's addresses. */
  let selectedUrl = $state('');
  const url = $derived(selectedUrl || findings.urls[0]);
</script>

<FullPageNotice title={verdict.text} explanation={verdict.advice}>
  {#if findings.problem}
    <a href="/check">Start again</a>
  {:else}
    <ul>
      {#each lines as { mark, text, advice } (text)}
        <li class={{ good: mark === '✓', alarm: mark === '✕' || mark === '!' }}>
          <span class="mono" aria-hidden="true">{mark}</span>
          <p>
            {text}
            {#if advice !== verdict.advice}<span class="muted">{advice}</span>{/if}
          </p>
        </li>
      {/each}
      {#if url}
        <li>
          <div class="qr"><QrCode text={url} label="QR code of {url}" /></div>
          <div>
            <p>
              Scan this with {hasOtherDevices ? 'another' : 'a second'} device, or open
            </p>
            <p data-testid="check-address" class="mono">{new URL(url).host}<wbr />{new URL(url).pathname}</p>
            <p class="muted small">Each device tries the way to every other one.</p>
            <OtherAddresses
              joinUrls={findings.urls}
              joinUrl={url}
              onchoose={(chosenUrl) => (selectedUrl = chosenUrl)}
            />
          </div>
        </li>
      {/if}
    </ul>
    <Button onclick={() => location.reload()}>Check again</Button>
  {/if}
  <OddDevices />
</FullPageNotice>

<style>
  ul {
    flex: 1 0 100%;
  }

  li {
    display: flex;
    flex-wrap: wrap;
    gap: var(--gap-3);
    padding-block: var(--gap-3);
    border-top: 1px solid var(--border-subtle);
  }

  li > :last-child {
    flex: 1 0 12rem;
    color: var(--text);
  }

  li > span {
    width: 1em;
    text-align: center;
  }

  .good {
    color: var(--good);
  }

  .qr {
    width: 11rem;
    aspect-ratio: 1;
  }
</style>
