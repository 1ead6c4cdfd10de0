import type { Concept, Imagine, PlayerView } from '../../../lesson/lab-kit/lab.ts';
import { ideaSlide, twoWorlds, verdictOn, yourRound } from '../../../lesson/lab-kit/telling.ts';
import type { NodeId } from '../../../node/vocabulary.ts';
import type { Actor, Arrow, Panel, Slide, Thing } from '../../../room/slides/slide.ts';
import { say, who, type Words } from '../../../room/slides/words.ts';
import { analyse, doLoyalDisagree, type GroupFacts, type TraitorFacts } from './facts.ts';
import { deed, order, unmasked } from './pictures.ts';
import type { LabTypes } from './terms.ts';

type Settings = LabTypes['settings'];

const spelled = (size: number): Words => (size === 3 ? say`three` : size === 4 ? say`four` : say`${size}`);

const actorOf = (member: PlayerView<LabTypes>): Actor => ({
  id: member.id,
  leads: member.indexInGroup === 0,
  ...unmasked(member),
});

/** The orders that reached a member, except those with a false signature. */
const countedBy = (id: NodeId, orders: GroupFacts['orders'], signed: boolean) =>
  orders.filter(({ to, isChanged }) => to === id && !(signed && isChanged));

/** A loyal lieutenant holds the orders that it has counted, beside what it made of them. */
function countingActorOf(member: PlayerView<LabTypes>, { orders }: GroupFacts, { signed }: Settings): Actor {
  const actor = actorOf(member);
  const [decision] = actor.holds ?? [];
  if (!decision?.text) return actor;
  const counted = countedBy(member.id, orders, signed)
    .sort((a, b) => Number(b.attack) - Number(a.attack))
    .map(({ attack }) => ({ ...order(attack), text: undefined }));
  // Without signatures, silence counts as ‘stay’.
  const silentCount = signed ? 0 : member.group.length - 1 - counted.length;
  const silences = Array.from({ length: silentCount }, (): Thing => ({ sign: 'question', tone: order(false).tone }));
  return { ...actor, holds: [...counted, ...silences, { text: say`so ${decision.text}`, tone: decision.tone }] };
}

const agreementIn = ({ members }: GroupFacts): Panel['verdict'] =>
  doLoyalDisagree(members)
    ? { says: say`The loyal ones disagree`, tone: 'bad' }
    : { says: say`The loyal ones agree`, tone: 'good' };

/** The loyal lieutenant through whose eyes a group is shown. If possible, it has heard a lie. */
function witnessOf({ members: [, ...lieutenants], orders }: GroupFacts): NodeId {
  const loyal = lieutenants.filter(({ secret }) => !secret.isTraitor);
  return (loyal.find(({ id }) => orders.some(({ to, isChanged }) => to === id && isChanged)) ?? loyal[0]!).id;
}

const othersThan = (witness: NodeId, { members }: GroupFacts) => members.slice(1).filter(({ id }) => id !== witness);

/** A group of four has too many messages. It shows what the witness gets, or else what a lying commander sends. */
function panelOf(group: GroupFacts, witness: NodeId, settings: Settings): Panel {
  const { signed } = settings;
  const [commander] = group.members;
  const others = othersThan(witness, group);
  const lieutenants = [...others.slice(1), group.members.find(({ id }) => id === witness)!, others[0]!];
  // Above three lieutenants, a role would lie on the commander's arrows.
  const role = others.length > 1 ? undefined : (unmasked(commander).role ?? say`loyal`);
  const doAllCountTheSame = others.length > 1 && commander.secret.isTraitor;
  const isCounting = ({ id, secret }: PlayerView<LabTypes>) =>
    others.length === 1 ? !secret.isTraitor : id === witness || doAllCountTheSame;
  const arrows = (doAllCountTheSame ? [commander] : [commander, ...lieutenants]).flatMap((sender) =>
    lieutenants.flatMap((receiver): Arrow[] => {
      const to = receiver.id;
      const sent = group.orders.find((each) => each.from === sender.id && each.to === to);
      if (!sent || (sender !== commander && !isCounting(receiver))) return [];
      return [
        { from: sender.id, to, carries: order(sent.attack), fate: signed && sent.isChanged ? 'refused' : undefined },
      ];
    }),
  );
  return {
    picture: {
      kind: 'stage',
      rows: [
        [{ ...actorOf(commander), role }],
        lieutenants.map((member) => (isCounting(member) ? countingActorOf(member, group, settings) : actorOf(member))),
      ],
      arrows,
      hulls: doAllCountTheSame
        ? [{ around: lieutenants.map(({ id }) => id), label: say`they tell each other what they got` }]
        : undefined,
    },
    verdict: agreementIn(group),
  };
}

function sentenceAbout({ members, orders }: GroupFacts, witness: NodeId, { signed, ties }: Settings): Words {
  const traitor = members.find(({ secret }) => secret.isTraitor)!;
  const said = orders.filter(({ from }) => from === traitor.id);
  const [size, liar] = [spelled(members.length), who(traitor.id)];
  if (said.length === 0)
    return signed
      ? say`Among ${size}, the traitor ${liar} said nothing. Only signed orders count.`
      : say`Among ${size}, the traitor ${liar} said nothing. Silence counts as ‘stay’.`;
  if (traitor === members[0] && new Set(said.map(({ attack }) => attack)).size > 1)
    return say`Among ${size}, the commander ${liar} was the traitor, and gave different orders. The others compared them.`;
  if (traitor === members[0] && said.length < members.length - 1)
    return say`Among ${size}, the commander ${liar} was the traitor, and left somebody without an order.`;
  if (!said.some(({ isChanged }) => isChanged)) return say`Among ${size}, the traitor ${liar} told no lie this time.`;
  if (signed)
    return say`Among ${size}, ${liar} changed the order. The signature no longer matched, so ${who(witness)} ignored it.`;
  if (members.length > 3)
    return say`Among four, the liar is outvoted. ${liar} lied, but ${who(witness)} heard the true order twice, and the lie only once.`;
  return ties === 'stay'
    ? say`In a group of three, ${liar} lied. So ${who(witness)} heard one ‘attack’ and one ‘stay’, and a tie means ‘stay’.`
    : say`In a group of three, ${liar} lied. ${who(witness)} heard each order once, and obeyed the commander.`;
}

/** The same group, if its commander or else a lieutenant lies. If that is just what happened, the panel is solid. */
function worldsOf(group: GroupFacts, settings: Settings, imagine: Imagine<LabTypes>) {
  const witness = witnessOf(group);
  const ids = [group.members[0].id, witness, ...othersThan(witness, group).map(({ id }) => id)];
  const real = JSON.stringify(panelOf(group, witness, settings));
  return (liar: 'commander' | 'lieutenant', ties = settings.ties): Panel | null => {
    const traitor = ids[liar === 'commander' ? 0 : 2]!;
    const secrets = ids.map((id) => ({ isTraitor: id === traitor }));
    const seen = imagine({ group: ids, secrets, settings: { ...settings, ties, lies: 'contrary' } });
    if (!seen) return null;
    const panel = panelOf(analyse(seen).examples[0]!, witness, settings);
    const change = ties === settings.ties ? say`${who(traitor)} lies` : say`they obey, and ${who(traitor)} lies`;
    const isReal = ties === settings.ties && JSON.stringify(panel) === real;
    return isReal ? { ...panel, title: yourRound(change) } : { ...panel, title: change, isImagined: true };
  };
}

/** For half a slide: what the witness is told, and what each member does, without the counting. */
function inBrief(panel: Panel | null, witness: NodeId): Panel | null {
  if (panel?.picture.kind !== 'stage') return null;
  const rows = panel.picture.rows.map((row) =>
    row.map((actor) =>
      actor.tone ? { ...actor, role: undefined, holds: [deed(actor.tone === order(true).tone)] } : actor,
    ),
  );
  const traitor = rows.flat().find(({ lies }) => lies)?.id;
  const arrows = panel.picture.arrows.filter(({ from, to }) => from !== witness && to !== traitor);
  const verdict: Panel['verdict'] =
    panel.verdict?.tone === 'bad'
      ? { says: say`Here, obeying splits the loyal ones`, tone: 'bad' }
      : { says: say`Here, obeying works` };
  return { ...panel, picture: { ...panel.picture, rows, arrows }, verdict };
}

function tellGroup(group: GroupFacts, settings: Settings, imagine: Imagine<LabTypes>): Slide[] {
  const { ties, signed } = settings;
  const witness = witnessOf(group);
  const world = worldsOf(group, settings, imagine);
  const isOfFour = group.members.length > 3;
  const real: Slide = { says: sentenceAbout(group, witness, settings), panels: [panelOf(group, witness, settings)] };
  if (signed && isOfFour) return [real];
  if (signed || isOfFour) {
    const twoFaced = world('commander');
    const says = signed
      ? say`And if the commander signs both orders? Then both others see both, know who lies, and stay.`
      : say`And if the commander gives different orders? The other three share them, so they all get the same totals.`;
    return twoFaced?.isImagined ? [real, { says, panels: [twoFaced] }] : [real];
  }
  const objection =
    ties === 'obey' ? say`Why not only obey a loyal one?` : say`Just obey the commander? It may be the liar.`;
  return [
    real,
    ...twoWorlds(
      objection,
      witness,
      inBrief(world('lieutenant', 'obey'), witness),
      inBrief(world('commander', 'obey'), witness),
    ),
  ];
}

function tellMany(group: GroupFacts, { traitors }: Settings): Slide[] {
  const [commander, ...lieutenants] = group.members;
  const loyal = lieutenants.filter(({ secret }) => !secret.isTraitor);
  const others: Actor = { id: 'traitors', sign: 'people', lies: true, role: say`${traitors - 1} more` };
  const arrows = [loyal[0]!, loyal.at(-1)!].flatMap(({ id }) =>
    group.orders.flatMap(({ from, to, attack }) =>
      from === commander.id && to === id ? { from, to, carries: order(attack) } : [],
    ),
  );
  const ordered = loyal.map(({ id }): Actor => {
    const sent = group.orders.find(({ from, to }) => from === commander.id && to === id);
    return { id, holds: sent && [order(sent.attack)] };
  });
  const top = [actorOf(commander), others];
  return [
    {
      says: say`${traitors} of ten were traitors. They told some of the loyal ones to attack, and the others to stay.`,
      panels: [{ picture: { kind: 'stage', rows: [top, ordered], arrows } }],
    },
    {
      says: say`Everybody passed on all that they heard, several times over, and went with the majorities.`,
      panels: [
        { picture: { kind: 'stage', rows: [top, loyal.map(actorOf)], arrows: [] }, verdict: agreementIn(group) },
      ],
    },
  ];
}

function classPanel({ groups, examples }: TraitorFacts): Panel {
  const rows = examples.flatMap(({ members: { length: size } }) =>
    [true, false].map((isSplit) => {
      const alike = groups.filter((group) => group.length === size && doLoyalDisagree(group) === isSplit);
      const [one, several] = isSplit
        ? [say`group of ${spelled(size)} disagreed`, say`groups of ${spelled(size)} disagreed`]
        : [say`group of ${spelled(size)} agreed`, say`groups of ${spelled(size)} agreed`];
      const of: Thing = { text: alike.length === 1 ? one : several, tone: isSplit ? 'bad' : 'good' };
      return { of, groups: alike.map((group) => group.map(({ id }) => id)) };
    }),
  );
  return { title: say`Your class`, picture: { kind: 'tally', rows: rows.filter((row) => row.groups.length > 0) } };
}

export function tell(facts: TraitorFacts, imagine: Imagine<LabTypes>): Slide[] {
  const { examples, settings } = facts;
  // A gap in the trace mustn't be told as silence, nor an order that came too late as heard.
  const isTraced = ({ members, orders }: GroupFacts) =>
    members.every(({ id, reported }) => {
      const heardCount = reported.receivedOrders?.filter((attack) => attack !== null).length ?? 0;
      return settings.traitors > 1 || countedBy(id, orders, settings.signed).length === heardCount;
    });
  const slides = examples
    .filter(isTraced)
    .flatMap((group) => (settings.traitors > 1 ? tellMany(group, settings) : tellGroup(group, settings, imagine)));
  return slides.length > 0 ? [...slides, ideaSlide(concept(settings), classPanel(facts))] : [];
}

export function tellOne(facts: TraitorFacts, self: PlayerView<LabTypes>): Words {
  const { opinion } = self.reported;
  if (typeof opinion !== 'boolean') return ownPartOf(facts, self);
  const isSigned = facts.settings.signed && facts.settings.traitors === 1;
  const reason = isSigned ? say`The signature shows who lies.` : say`Either could be the liar.`;
  return say`${verdictOn(opinion, isSigned)}${reason} ${ownPartOf(facts, self)}`;
}

function ownPartOf({ groups, settings }: TraitorFacts, { secret, reported }: PlayerView<LabTypes>): Words {
  const isSplit = groups.some(doLoyalDisagree);
  if (secret.isTraitor) {
    const traitor = settings.traitors > 1 ? say`a traitor` : say`the traitor`;
    return isSplit
      ? say`You were ${traitor}, and split your group.`
      : say`You were ${traitor}, and couldn’t split your group.`;
  }
  if (reported.attacks)
    return isSplit
      ? say`You attacked, but not all loyal members of your group did.`
      : say`You attacked, like all loyal members of your group.`;
  return isSplit
    ? say`You stayed, but not all loyal members of your group did.`
    : say`You stayed, like all loyal members of your group.`;
}

export const concept = ({ signed, traitors }: Settings): Concept => ({
  name: 'the Byzantine Generals Problem',
  definition:
    signed && traitors === 1
      ? 'with signatures, three can stand one traitor, but only if every message arrives within a known time'
      : traitors > 1
        ? 'if traitors can change orders unnoticed, more than two thirds must be loyal. With fewer, no rule makes sure that they agree, and follow a loyal commander'
        : 'if a traitor can change orders unnoticed, a group needs at least four members. Only then are the loyal sure to agree, and to follow a loyal commander',
  usedIn: 'The servers of the Cosmos blockchain must also agree, although some may lie.',
  linkTitle: 'Lamport, Shostak and Pease, The Byzantine Generals Problem, 1982',
  href: 'https://lamport.azurewebsites.net/pubs/byz.pdf',
});
