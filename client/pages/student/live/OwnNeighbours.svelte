<script lang="ts">
  import type { NodeId } from '#src/node/vocabulary.ts';
  import { otherEnd } from '#src/room/live/hops.ts';
  import type { LiveLink } from '#src/room/live/live-class.ts';
  import { placeOf } from '#src/room/live/seating.ts';
  import type { StudentActions, StudentSnapshot } from '../../../session/student/snapshot/student-snapshot.ts';
  import Button from '../../../ui/Button.svelte';
  import { scissorsPiece } from '../../../views/live/tiles.ts';
  import NodeMark from '../../../views/marks/NodeMark.svelte';
  import { lineBetween } from '../../../views/marks/geometry.ts';
  import { fitText } from '#src/room/slides/text-width.ts';
  import Marks from '../../../views/slides/Marks.svelte';

  /** A student's node among its neighbours, each on the side on which the projector has it. A tap on one offers its faults. */
  interface Props {
    links: readonly LiveLink[];
    snapshot: StudentSnapshot;
    actions: StudentActions;
    /** Gets the reason why a cut or a pull was refused, or null. */
    onanswer: (refusal: string | null) => void;
  }
  const { links, snapshot, actions, onanswer }: Props = $props();
  const { self, peers, mayUnplug } = $derived(snapshot);

  const CENTRE = { x: 0, y: 0, radius: 26 };
  const RADIUS = 22;
  const REACH = { x: 126, y: 76 };
  /** Eight places stand round the node, clockwise from its right. */
  const PLACE_COUNT = 8;

  const neighbours = $derived.by(() => {
    const takenPlaces = new Set<number>();
    // Links come before bridges, so a bridge never takes a direct neighbour's place.
    return links.flatMap((link) => {
      const peer = peers.find(({ id }) => id === otherEnd(link, self.id));
      if (!peer) return [];
      const route = link.ends[0] === self.id ? link.route : link.route.toReversed();
      const [own, other] = [placeOf(route[0]!), placeOf(route.at(-1)!)];
      const turns = Math.atan2(other.row - own.row, other.column - own.column) / (2 * Math.PI);
      let place = Math.round(turns * PLACE_COUNT + PLACE_COUNT) % PLACE_COUNT;
      // After a whole turn, the places between the eight are used.
      for (let tries = 1; takenPlaces.has(place); tries++)
        place = (place + (tries % PLACE_COUNT ? 1 : 1 / 3)) % PLACE_COUNT;
      takenPlaces.add(place);
      const angle = (2 * Math.PI * place) / PLACE_COUNT;
      const disc = {
        x: Math.round(REACH.x * Math.cos(angle)),
        y: Math.round(REACH.y * Math.sin(angle)),
        radius: RADIUS,
      };
      const [from, to] = lineBetween(CENTRE, disc, 2);
      const isOpen = link.state !== 'cut' && peer.link === 'open';
      return { peer, link, disc, from, to, isOpen, middle: { x: (from.x + to.x) / 2, y: (from.y + to.y) / 2 } };
    });
  });

  let chosenId = $state<NodeId | null>(null);
  const chosen = $derived(neighbours.find(({ peer }) => peer.id === chosenId)?.peer);

  function choose(id: NodeId): void {
    chosenId = id === chosenId ? null : id;
  }

  function faultMarks({ peer, link, middle }: (typeof neighbours)[number]) {
    if (link.state !== 'cut') return peer.cutBy ? scissorsPiece(22).at(middle) : [];
    const [dx, dy] = Math.abs(middle.x) > Math.abs(middle.y) ? [0, 20] : [20, 0];
    return [
      {
        kind: 'wall',
        from: { x: middle.x - dx, y: middle.y - dy },
        to: { x: middle.x + dx, y: middle.y + dy },
      } as const,
    ];
  }
</script>

<svg viewBox="-179 -104 358 208" role="group" aria-label="Your neighbours">
  {#each neighbours as neighbour (neighbour.peer.id)}
    {const { peer, link, disc, from, to, isOpen, middle } = $derived(neighbour)}
    <path class={['link', { closed: !isOpen }]} d="M{from.x} {from.y}L{to.x} {to.y}" />
    <Marks marks={faultMarks(neighbour)} />
    {#if link.isSlow && isOpen}<text
        class="slow"
        x={middle.x + (disc.x === 0 ? -22 : 0)}
        y={middle.y + (disc.x === 0 ? 5 : -8)}
      >
        slow
      </text>{/if}
    <g
      transform="translate({disc.x} {disc.y})"
      role="button"
      tabindex="0"
      aria-label={peer.name}
      aria-pressed={peer.id === chosenId}
      onclick={() => choose(peer.id)}
      onkeydown={({ key }) => (key === 'Enter' || key === ' ') && choose(peer.id)}
    >
      <circle r={RADIUS + 6} fill="transparent" />
      <NodeMark
        look={peer.plugged ? 'joined' : 'unplugged'}
        face={peer.face}
        radius={RADIUS}
        selected={peer.id === chosenId}
      />
      {#if disc.x === 0 && neighbours.every((other) => other.disc.x === 0 || other.disc.y === 0)}
        <text class="beside" x={RADIUS + 7} y="5">{fitText(peer.name, 130, 15)}</text>
      {:else if disc.y === 0}
        <text y={RADIUS + 17}>{fitText(peer.name, 100, 15)}</text>
      {/if}
    </g>
  {/each}
  <NodeMark look={self.plugged ? 'joined' : 'unplugged'} face={self.face} radius={CENTRE.radius} isBold />
  <text x="-36" y="36">You</text>
</svg>
<div class="flex-row actions">
  {#if chosen}
    <Button onclick={() => onanswer(actions.setCut(chosen.id, chosen.cutBy === null))}>
      {chosen.cutBy === null ? 'Cut' : 'Mend'} the link
    </Button>
    {#if mayUnplug}
      <Button onclick={async () => onanswer(await actions.unplugClassmate(chosen.id))}>
        Unplug {fitText(chosen.name, 130, 16)}
      </Button>
    {/if}
  {:else}
    <p class="small">Tap a neighbour to cut your link{mayUnplug ? ', or to unplug it' : ''}.</p>
  {/if}
</div>

<style>
  svg {
    --node-color: var(--text);
    display: block;
    width: 100%;
    max-height: 208px;
  }

  .link {
    stroke: var(--text-muted);
    stroke-width: 4;
  }

  .closed {
    stroke-dasharray: 8 200;
  }

  text {
    fill: var(--text);
    font-size: 15px;
    font-weight: 600;
    text-anchor: middle;
  }

  .beside {
    text-anchor: start;
  }

  .slow {
    fill: var(--alarm);
  }

  g {
    cursor: pointer;
  }

  g:focus:not(:focus-visible) {
    outline: none;
  }

  .actions {
    justify-content: center;
    height: var(--touch-target-size);
    text-align: center;
  }
</style>
