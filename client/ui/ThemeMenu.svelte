<!-- @component A menu for the light or dark theme. It sets `data-theme` on the root, which tokens.css reads. -->
<script lang="ts">
  const menuId = $props.id();
  const THEME_LABELS = { system: 'As this device', light: 'Light', dark: 'Dark' };
  const { dataset } = document.documentElement;
  let currentTheme = $state(dataset['theme'] ?? 'system');

  function choose(theme: string): void {
    currentTheme = theme;
    if (theme === 'system') delete dataset['theme'];
    else dataset['theme'] = theme;
    try {
      // client/public/theme.js reads this before the first paint.
      if (theme === 'system') localStorage.removeItem('netsplit.theme');
      else localStorage.setItem('netsplit.theme', theme);
    } catch {
      // Storage may be forbidden or full. Then the choice lasts until the page closes.
    }
  }
</script>

<button type="button" class="opener" popovertarget={menuId} aria-label="Light or dark" title="Light or dark">
  <svg width="18" height="18" viewBox="0 0 18 18" aria-hidden="true">
    <circle cx="9" cy="9" r="7" />
    <path d="M9 2a7 7 0 0 1 0 14z" />
  </svg>
</button>

<fieldset id={menuId} class="menu" popover>
  <legend class="small muted">Light or dark</legend>
  {#each Object.entries(THEME_LABELS) as [theme, label] (theme)}
    <label>
      <input type="radio" name="theme" value={theme} checked={currentTheme === theme} onchange={() => choose(theme)} />
      {label}
    </label>
  {/each}
</fieldset>

<style>
  .opener {
    display: grid;
    place-items: center;
    width: var(--touch-target-size);
    height: var(--touch-target-size);
  }

  circle {
    fill: none;
    stroke: var(--text-muted);
    stroke-width: 1.5;
  }

  path {
    fill: var(--text-muted);
  }

  fieldset {
    inset: 52px 12px auto auto;
  }
</style>
