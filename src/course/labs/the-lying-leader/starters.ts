import type { Starters } from '../../../lesson/lab-kit/starters.ts';

export default {
  // Two of four are enough to agree on an order, so a liar can make your lists differ.
  bug: { file: 'new-leader.ts', was: 'host.group.length - faulty(host)', is: 'faulty(host) + 1' },
  empty: {
    'phases.ts': {
      accept: `
    const { host } = this;
    // The leader has proposed an order for this place on the list. You accept it, and sign that.
    this.accepted.set(place.number, place.order);
    const signature = host.sign(prepareText(place));
    if (host.self === this.leader) this.send('propose', { ...place, signature });
    // 1. The leader may have told the others something else. If you aren't the leader, tell
    //    everyone what you heard: this.send('prepare', …) has the same fields as 'propose'.
    this.hear(place, prepareText(place), host.self, signature);
  `,
      review: `
    const { number, order } = place;
    if (this.accepted.get(number) !== order || this.committed.has(number)) return;
    // You've heard something new about this place. For now, you just believe the leader.
    // 1. this.said.get(number)?.get(prepareText(place)) is a map of everyone who heard the same
    //    order as you, and their signatures. Wait until there are enough: quorum(this.host).
    // 2. Save that for the next leader, once, with signatures: Object.fromEntries(…) of that map:
    //    this.prepared.set(number, { ...place, signatures }). Then tell the others, and yourself:
    //    this.send('commit', { ...place, signature: '' }), this.hear(place, commitText(place), …).
    // 3. The others send 'commit', too. Wait until there are enough again, under commitText(place).
    // 4. Only then, the order may go on your list. These two lines put it there.
    this.committed.set(number, order);
    this.onCommitted();
  `,
    },
  },
} satisfies Starters;
