<script lang="ts">
  import type { LabPage } from '#src/course/handbook/page.ts';
  import { LENS_TITLES } from '#src/room/live/live-class.ts';
  import { site } from '../../route.ts';
  import LensCode from './LensCode.svelte';

  /** What to try in the live class, the code behind each lens, and what it leaves out. */
  const { pages }: { pages: ReadonlyMap<string, LabPage> } = $props();

  const LENSES = [
    {
      lens: 'gossip',
      shows: 'The arrows show from which neighbour each node has got one edit.',
      tries: [
        'Ask how many hops an edit needs from one corner to the opposite one. Then let a student in a corner put their thing on.',
        'Slow a link down. The edit takes the way round it.',
        'Split the class. The edit waits at the wall, and anti-entropy brings it across when you heal.',
      ],
      lab: 'rumours',
    },
    {
      lens: 'clocks',
      shows: 'Each edit carries a vector, which counts how many edits of each node its author had seen.',
      tries: [
        'Let one student tap, and another only when that edit has reached them. The first happened before the second.',
        'Let two in opposite corners tap at once. Their edits are concurrent, without any fault.',
        'Split the class, and leave a minute between the two sides’ edits. They’re still concurrent.',
      ],
      lab: 'who-knew-what',
    },
    {
      lens: 'merge',
      shows:
        'Every phone has three replicas of the list. Last write wins treats the whole list as one value. Yjs and Automerge are CRDT libraries, which merge it thing by thing. A thing is missing if its owner last put it on and it’s gone, and back if its owner last took it off and it’s there.',
      tries: [
        'In the first round, students put their own thing on and take it off. Split the class, and before you heal, ask which edits will stay.',
        'Let everybody tap without a wall. Last write wins loses edits all the same: the cause is concurrency. Then make the hops quicker.',
        'In the second round, let both sides move the pizza to the front. Neither library has a move, so each side deletes it and inserts a copy, and both copies stay. Loro’s movable list avoids that.',
        'Press Why? to see the timestamps, ids and tombstones of one conflict. Then compare the bytes: only last write wins doesn’t grow with every edit.',
      ],
      lab: 'one-list-two-sides',
    },
    {
      lens: 'leader',
      shows:
        'Raft’s election runs all the while. A leader needs the votes of a quorum: more than half of the voters. A message takes seconds to cross the grid, so besides Raft’s random timeouts, the voters take turns to time out, in an order that is shuffled for each term.',
      tries: [
        'Split the class, or unplug the leader. Another is elected in a later term, while the old one still believes that it leads.',
        'Draw walls until no partition has a quorum. Nobody is elected, but everybody can still edit the list.',
        'Heal after the smaller side has had a few candidates. Their higher term deposes the leader, which Raft’s PreVote extension would prevent.',
      ],
      lab: 'two-kings',
    },
  ] as const;
</script>

<svelte:head><title>The live class · Handbook · Netsplit</title></svelte:head>

<div class="stack">
  <h1>The live class</h1>
  <p>
    Each student’s phone is a node with a seat in a grid, and only talks to its neighbours. The nodes keep one list, and
    elect a leader. Students edit it, cut links and pull plugs, and you are the network. Press
    <b>Start the live class</b> in your room. <b>Next</b> then splits the class, heals it, and goes on to the next of four
    lenses, which all show the same running system.
  </p>
  <p class="on-screen">
    Below each lens is its algorithm, straight from the source. A phone runs it inside further layers, which check
    signatures, set quotas, store what it has, and leave out copies that nobody needs.
  </p>
</div>
{#each LENSES as { lens, shows, tries, lab } (lens)}
  <section class="stack">
    <h2>{LENS_TITLES[lens]}</h2>
    <p>{shows}</p>
    <ul class="bullets">
      {#each tries as text (text)}<li>{text}</li>{/each}
    </ul>
    <p>The lab <a href={site.handbook(lab)}>{pages.get(lab)!.title}</a> explains it step by step.</p>
    <LensCode {lens} />
  </section>
{/each}
<section class="stack">
  <h2>What a real system does differently</h2>
  <p>
    The grid is there so that the class can see every link, and cut enough of them. It’s a slow way to gossip: among n
    nodes, an edit needs on the order of √n hops to reach everybody, where gossip with random peers needs on the order
    of log n rounds. And a real Raft cluster has three or five voters, each with a connection to all others.
  </p>
</section>

<style>
  ul {
    max-width: 46rem;
  }
</style>
