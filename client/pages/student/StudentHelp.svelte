<script lang="ts">
  import Help from '../../views/page/Help.svelte';

  /** A student's help. Its words stay out of the first download. */
  const { onclose }: { onclose: () => void } = $props();

  const SHORTCUTS = [
    { key: 'P', action: 'pull the plug, or put it back' },
    { key: '?', action: 'this help' },
    { key: 'Esc', action: 'close it' },
  ];
  /** The states of a node whose symbols the help explains. */
  const LEGEND_STATES = [
    'joined',
    'joining',
    'suspected',
    'dead',
    'isolated',
    'unplugged',
    'paused',
    'crashed',
  ] as const;
</script>

<Help
  keys={SHORTCUTS}
  looks={LEGEND_STATES}
  intro="This tab is a node. It talks straight to the other tabs of your class, and shows what it knows of them: not the truth, only what has reached it."
  {onclose}
/>
