<!-- @component The first lesson's last slide. It stays on the projector while the lesson is saved, and the class leaves. -->
<script lang="ts">
  import { CHOICES } from '#src/course/first-lesson-ending.ts';
  import { capitalised } from '#src/lesson/lab-kit/wording.ts';
  import { FRAMES } from '../../../views/slides/layout/panels.ts';
  import Picture from '../../../views/slides/Picture.svelte';
</script>

<section class="slide pictured" aria-labelledby="when-to-use-which">
  <h2 id="when-to-use-which">
    Additions can be merged afterwards, but a booking must be agreed first. So when do you need which?
  </h2>
  <ul>
    {#each CHOICES as { name, when, picture, cost } (name)}
      <li data-testid="closing-choice">
        <p class="when"><b>{capitalised(name)}</b> {when}</p>
        <Picture panels={[{ picture }]} cast={[]} frame={FRAMES.choice} />
        <p><b>The cost:</b> {cost}</p>
      </li>
    {/each}
  </ul>
</section>

<style>
  section {
    display: grid;
    align-content: space-evenly;
    gap: var(--gap-4);
  }

  h2 {
    color: var(--text);
    font-size: 40px;
    font-weight: 700;
    letter-spacing: -0.02em;
    line-height: 1.15;
  }

  ul {
    display: grid;
    grid-template-columns: repeat(auto-fit, minmax(16rem, 1fr));
    gap: var(--gap-3) var(--gap-5);
  }

  li {
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    align-content: start;
    gap: var(--gap-3);
    font-size: 28px;
    line-height: 1.2;
  }

  .when {
    font-size: 30px;
  }

  .when b {
    display: block;
    font-size: 36px;
  }

  @media (max-width: 899px) {
    h2,
    .when b {
      font-size: var(--size-large);
    }

    li,
    .when {
      font-size: var(--size-text);
    }
  }
</style>
