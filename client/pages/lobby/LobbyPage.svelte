<script lang="ts">
  import { MediaQuery } from 'svelte/reactivity';
  import { site } from '../../route.ts';
  import Boundary from '../../ui/Boundary.svelte';
  import Button from '../../ui/Button.svelte';
  import ThemeMenu from '../../ui/ThemeMenu.svelte';
  import JoinHere from '../../views/join/JoinHere.svelte';
  import TryItAlone from '../../views/join/TryItAlone.svelte';
  import Wordmark from '../../views/page/Wordmark.svelte';
  import type { LobbyForm } from './lobby-form.svelte.ts';

  /**
   * The front page, where people join a room, make one, or learn alone. The site's static demo has no server, so
   * there a room only has simulated students and other tabs of this browser.
   */
  interface Props {
    form: LobbyForm;
  }
  const { form }: Props = $props();

  /** A phone has no room for the picture, so it doesn't download it. */
  const isWide = new MediaQuery('min-width: 900px');
  const loadPicture = () => import('./SplitClass.svelte').catch(() => null);

  function join(event: SubmitEvent): void {
    event.preventDefault();
    void form.join();
  }
</script>

<svelte:head><title>Netsplit</title></svelte:head>

{#snippet learnAlone()}
  <h2 id="learn">Learn on your own</h2>
  <p class="muted small">Be one node among simulated students: predict, play, read why, and break it yourself.</p>
  <div class="row"><a class="button" href={site.learn}>Start learning</a></div>
  <p class="small links">
    <a href={site.puzzles}>Puzzles</a>
    <a href={site.playground}>Merge playground</a>
    <a href={site.write('build-crdt')}>Build a CRDT</a>
    <a href={site.write('build-raft')}>Build Raft</a>
  </p>
{/snippet}

{#snippet teacherLinks()}
  <p class="small links">
    <a href={site.plan}><b>Prepare a lesson</b></a>
    <a href={site.handbook()}><b>Handbook</b></a>
    <a href={site.replay}>Open a recording</a>
    {#if site.hasServer}<a href={site.check}>Check this network</a>{/if}
  </p>
{/snippet}

<div class="page">
  <header><Wordmark /><ThemeMenu /></header>
  <main>
    <div class="about">
      <h1>Your class becomes a distributed system.</h1>
      <p>
        Every open tab is a real node of a network. The tabs talk straight to each other; you unplug them and watch what
        breaks, what survives, and what is lost.
      </p>
      {#if isWide.current}
        <div class="picture">
          {#await loadPicture() then picture}<Boundary what="the picture">
              {#if picture}<picture.default />{/if}
            </Boundary>{/await}
        </div>
      {/if}
    </div>
    <div class="do">
      {#if site.hasServer}
        <form onsubmit={join}>
          <h2><label for="code">Join with a code</label></h2>
          <p class="muted small" id="code-hint">The six letters and digits that your teacher shows.</p>
          <div class="row">
            <input
              id="code"
              class="room-code"
              type="text"
              autocomplete="off"
              autocapitalize="characters"
              spellcheck="false"
              maxlength="16"
              placeholder="K7MHTA"
              aria-describedby="code-hint join-problem"
              aria-invalid={form.joinProblem !== null}
              bind:value={form.typedCode}
            />
            <Button type="submit" look="main" disabled={form.busy !== null}>
              {form.busy === 'joining' ? 'Looking…' : 'Join'}
            </Button>
          </div>
          <p class="alarm" id="join-problem" role="alert">{form.joinProblem ?? ''}</p>
        </form>
        <section aria-labelledby="learn">{@render learnAlone()}</section>
        <section aria-labelledby="make">
          <h2 id="make">Teach a class</h2>
          <p class="muted small">
            A new room comes with a code for the class and a page for you. If you need that page in another tab or
            browser, copy the Teach link under ‘Class’.
          </p>
          <div class="row">
            <Button disabled={form.busy !== null} onclick={() => void form.createRoom()}>
              {form.busy === 'making' ? 'Making a room…' : 'Make a room'}
            </Button>
          </div>
          <p class="alarm" role="alert">{form.createProblem ?? ''}</p>
          {@render teacherLinks()}
        </section>
        <section aria-labelledby="rehearse">
          <h2 id="rehearse">Rehearse with simulated students</h2>
          <TryItAlone
            disabled={form.busy !== null}
            onstart={(simulatedSettings) => void form.createRoom(simulatedSettings)}
          />
        </section>
      {:else}
        <section class="first" aria-labelledby="make">
          <h2 id="make">Teach a class</h2>
          <p class="muted small">
            Simulated students come and live in this page. They are real nodes, and you teach them.
          </p>
          <TryItAlone
            label={form.busy === 'making' ? 'They are coming…' : 'Start'}
            isMain
            disabled={form.busy !== null}
            onstart={(simulatedSettings) => void form.createRoom(simulatedSettings)}
          />
          <p class="alarm" role="alert">{form.createProblem ?? ''}</p>
          {@render teacherLinks()}
        </section>
        <section aria-labelledby="learn">{@render learnAlone()}</section>
        <section class="small"><JoinHere /></section>
      {/if}
    </div>
  </main>
</div>

<style>
  .page {
    min-height: 100dvh;
    display: grid;
    grid-template: auto 1fr / minmax(0, 1fr);
  }

  header {
    display: flex;
    justify-content: space-between;
    align-items: center;
    min-height: 56px;
    padding: 4px var(--gap-2) 4px var(--gap-5);
    border-bottom: 1px solid var(--border-subtle);
  }

  main {
    display: grid;
    align-content: center;
    gap: var(--gap-6);
    width: min(100%, 72rem);
    margin-inline: auto;
    padding: var(--gap-6) var(--gap-5) 6vh;
  }

  h1 {
    font-size: clamp(1.875rem, 3.4vw, 3rem);
    letter-spacing: -0.025em;
    line-height: 1.1;
  }

  .about p {
    margin-top: var(--gap-4);
    font-size: var(--size-large);
    color: var(--text-muted);
    max-width: 34rem;
  }

  .picture {
    margin-top: var(--gap-6);
    max-width: 460px;
    aspect-ratio: 2;
  }

  h2 {
    font-size: var(--size-large);
    color: var(--text);
  }

  section:not(.first) {
    margin-top: var(--gap-2);
    padding-top: var(--gap-5);
    border-top: 1px solid var(--border-subtle);
  }

  .row {
    display: flex;
    gap: var(--gap-2);
    margin-block: var(--gap-3) var(--gap-2);
  }

  input {
    flex: 1;
    width: 0;
    min-height: 52px;
    padding: 0 var(--gap-4);
    border: 1px solid var(--border-strong);
    border-radius: var(--radius);
    background: var(--surface-raised);
    font-size: 1.5rem;
    text-transform: uppercase;
  }

  input::placeholder {
    color: var(--text-muted);
    opacity: 0.6;
  }

  .links {
    display: flex;
    flex-wrap: wrap;
    gap: 0 var(--gap-4);
  }

  .links a {
    padding-block: 13px;
  }

  .button {
    display: grid;
    place-items: center;
    min-height: var(--touch-target-size);
    padding-inline: 20px;
    border-radius: var(--radius);
    background: var(--text);
    color: var(--surface);
    font-weight: 600;
    text-decoration: none;
  }

  form [role='alert'] {
    min-height: 1.4em;
  }

  @media (max-width: 899px) {
    main {
      align-content: start;
    }
  }

  @media (min-width: 900px) {
    main {
      grid-template-columns: minmax(0, 1.35fr) minmax(0, 1fr);
      align-items: center;
      gap: 8vw;
    }
  }
</style>
