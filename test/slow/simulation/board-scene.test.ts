import { expect, test } from 'vitest';
import { GUESS_ANSWERS, BAG_KEY, CAPTAIN_KEY, listKey } from '#src/lesson/board-scene/edits.ts';
import { sideOf } from '#src/lesson/board-scene/steps.ts';
import { type Edit, hasSeenEdit } from '#src/protocols/merge/edit.ts';
import { Random } from '#src/node/runtime/random.ts';
import { shuffled } from '#src/node/runtime/shuffled.ts';
import { sample } from '../../support/matrix.ts';
import { SceneClass } from '../../support/merge/scene-class.ts';
import { lastWriteWins, latestOf, mergedBy } from '../../support/merge/scene-oracle.ts';

/** SCENE-8: whatever a class does, each count and each sentence agrees with the oracle. */

const SIZES = [2, 4, 5, 9, 4, 6, 3, 12];
const CLASSES = [...Array.from({ length: 48 }, (_, seed) => [seed, SIZES[seed % SIZES.length]!]), [48, 28], [49, 28]];

const PLAYED = sample(CLASSES, {
  name: 'classes of the scene',
  oneIn: 4,
  foldersOf: () => ['src/lesson/board-scene', 'src/protocols/merge', 'src/protocols/board'],
});

/** The kinds of sentence that the classes have brought about. */
const told = new Set<string>();

const itemOf = ({ action }: Edit) => ('item' in action ? action.item : '');
const things = (count: number) => `${count} thing${count === 1 ? '' : 's'}`;
const names = (all: readonly string[]) => (all.length > 2 ? `${all[0]} and ${all.length - 1} more` : all.join(' and '));

/** Students write in any order. Some write at the same moment, some don't write, and some unplug first. */
function takeTurns(mesh: SceneClass, random: Random, act: (rank: number) => void): void {
  const laziness = random.next() < 0.2 ? 0.7 : 0.1;
  for (const rank of shuffled([...mesh.ranks, ...mesh.ranks], random.next)) {
    if (random.next() < laziness) continue;
    if (random.next() < 0.08) mesh.setPlug(rank, false);
    else if (random.next() < 0.5) mesh.setPlug(rank, true);
    act(rank);
    mesh.runFor(random.next() < 0.15 ? 1 : 100 + random.below(1_500));
  }
}

function checkList(mesh: SceneClass, act: 'split' | 'clock'): void {
  const all = [...mesh.made.keys()].filter(({ action }) => action.key === listKey(act));
  const kept = lastWriteWins(all);
  const placeOf = (edit: Edit) => (mesh.made.get(edit)!.wasUnplugged ? null : sideOf(mesh.scene, edit.author.node));
  const onSide = (side: string | null) => all.filter((edit) => placeOf(edit) === side);
  const sideHas = (edit: Edit) =>
    lastWriteWins(all.filter((other) => onSide(placeOf(edit)).some(({ seen }) => hasSeenEdit(seen, other)))).includes(
      edit,
    );
  const gone = all.filter((edit) => !kept.includes(edit));
  const overwritten = gone.filter((edit) => placeOf(edit) !== null && !sideHas(edit));
  const lost = gone.filter((edit) => !overwritten.includes(edit));
  const winner = latestOf(all);
  const nameOf = ({ author }: Edit) => mesh.wording.nameOf(author.node);
  const atOf = (edit: Edit) => mesh.made.get(edit)!.at;

  // The nodes' own engines have what the projector says.
  for (const rank of mesh.ranks) {
    const listIn = (engine: 'lww' | 'crdt') =>
      mesh.machine(rank).protocols.engine(engine)!.engine.value().list.get(listKey(act)) ?? [];
    expect([listIn('lww'), listIn('crdt').length]).toEqual([kept.map(itemOf), all.length]);
  }

  const { headline, why, lists, away, footnotes } = mesh.picture();
  const loser = ['blue', 'pink'].find(
    (side) => lost.every((edit) => placeOf(edit) === side) && onSide(side).every((edit) => gone.includes(edit)),
  );
  const count = loser ? onSide(loser).length : gone.length;
  const whose = `${loser ? `The ${loser} side’s ` : ''}${things(count)} ${count === 1 ? 'is' : 'are'} gone.`;
  if (winner === undefined) expect(headline).toBe('Nobody wrote while you were split.');
  else if (lost.length === 0) expect(headline).toBe('Last write wins lost nothing when you met.');
  else if (lost.some((edit) => atOf(edit) > atOf(winner) + 1_000)) {
    const first = placeOf(winner) ? `The ${placeOf(winner)} side` : nameOf(winner);
    expect(headline).toBe(`${first} wrote first, and still won. ${whose}`);
    expect(why).toContain(`${nameOf(winner)}’s clock was `);
  } else {
    expect(headline).toBe(`Last write wins kept one list. ${whose}`);
    expect(why).toContain(`${nameOf(winner)} saved last`);
  }
  told.add(headline.replace(/\d+ things? \w+|blue|pink|Student\d+/g, '_'));

  for (const { side, chips, detail, status } of lists) {
    const own = onSide(side);
    expect(chips.map(({ displayText }) => displayText).sort()).toEqual(own.map(itemOf).sort());
    expect(chips.flatMap(({ displayText, isGone }) => (isGone ? displayText : [])).sort()).toEqual(
      own
        .filter((edit) => gone.includes(edit))
        .map(itemOf)
        .sort(),
    );
    const last = latestOf(own);
    expect(detail).toBe(
      last ? `Last saved by ${nameOf(last)}, whose clock said ${mesh.wording.timeOf(last.wallClockMs, true)}` : null,
    );
    expect(status === 'thrown away').toBe(own.length > 0 && own.every((edit) => gone.includes(edit)));
  }
  const dropped = footnotes.find((note) => note.includes('on the same side')) ?? '';
  const quotedThings = [...dropped.matchAll(/‘(.*?)’/g)].map(([, thing]) => thing);
  expect(overwritten.map(itemOf)).toEqual(expect.arrayContaining(quotedThings));
  expect(quotedThings.length + Number(/(\d+) more/.exec(dropped)?.[1] ?? 0)).toBe(overwritten.length);
  expect(
    away
      .flatMap(({ name, chips }) => chips.map(({ displayText, isGone }) => `${name} ${displayText} ${isGone}`))
      .sort(),
  ).toEqual(
    onSide(null)
      .map((edit) => `${nameOf(edit)} ${itemOf(edit)} ${gone.includes(edit)}`)
      .sort(),
  );

  for (const edit of all) {
    const ownResult = mesh.ownResult(mesh.rankOf(edit.author.node)!);
    const yours = `Your ‘${itemOf(edit)}’`;
    const saved = `${winner!.author.node === edit.author.node ? 'You' : nameOf(winner!)} saved ${placeOf(winner!) ? `the ${placeOf(winner!)} list` : 'a list'}`;
    const span = (ms: number) => {
      const [seconds, minutes] = [Math.round(ms / 1_000), Math.round(ms / 60_000)];
      return seconds === 0
        ? 'a moment'
        : seconds >= 120
          ? `${minutes} minutes`
          : `${seconds} second${seconds > 1 ? 's' : ''}`;
    };
    const [kind, sentence] = kept.includes(edit)
      ? ['kept', `${yours} is still there.`]
      : overwritten.includes(edit)
        ? ['overwritten', `${yours} is gone. The rule ‘last write wins’ had already dropped it on your own side`]
        : atOf(edit) > atOf(winner!) + 1_000
          ? ['lost to a clock', `${yours} is gone. ${saved} ${span(atOf(edit) - atOf(winner!))} before you wrote`]
          : ['lost', `${yours} is gone. ${saved} ${span(winner!.wallClockMs - edit.wallClockMs)} later`];
    expect(ownResult).toContain(sentence);
    told.add(`${kind}${placeOf(edit) ? '' : ' unplugged'}`);
  }

  if (act === 'clock') return;
  mesh.next();
  const counts = (['yjs', 'automerge', 'loro'] as const).map((library) => mergedBy(library, all).list.length);
  expect(counts).toEqual([all.length, all.length, all.length]);
  expect(mesh.picture().scores).toEqual([
    `Last write wins kept ${kept.length} of ${all.length}`,
    `Our CRDT and the libraries Yjs, Automerge and Loro kept ${counts[0]} of ${all.length}`,
  ]);
  if (all.length > 1) expect(mesh.picture().headline).toBe(`A CRDT kept all ${all.length} things.`);
  for (const rank of mesh.ranks)
    expect(mesh.ownResult(rank).includes('The CRDT kept')).toBe(
      all.some(({ author }) => author.node === mesh.id(rank)),
    );
}

function checkDispute(mesh: SceneClass, before: ReadonlySet<Edit>): void {
  const thing = mesh.scene.disputed!.text;
  const isOfThing = (edit: Edit) => edit.action.key === BAG_KEY && itemOf(edit) === thing;
  const all = [...mesh.made.keys()].filter((edit) => isOfThing(edit) || edit.action.key === CAPTAIN_KEY);
  const doing = (what: string) => all.filter((edit) => edit.action.do === what && !before.has(edit));
  const named = doing('set');
  const unreplaced = (some: readonly Edit[], by: readonly Edit[]) =>
    some.filter((edit) => !by.some((other) => other !== edit && hasSeenEdit(other.seen, edit)));
  const additions = all.filter(({ action }) => action.do === 'add');
  const expected = {
    'Last write wins': {
      hasThing: latestOf(all.filter(isOfThing))!.action.do === 'add',
      captains: named.length > 0 ? [latestOf(named)!.author.node] : [],
    },
    'Our own CRDT': {
      hasThing: unreplaced(additions, doing('remove')).length > 0,
      captains: unreplaced(named, named).map(({ author }) => author.node),
    },
    Yjs: mergedBy('yjs', all),
    Automerge: mergedBy('automerge', all),
    Loro: mergedBy('loro', all),
  };

  const { headline, decisions } = mesh.picture();
  const outcome = mesh.scene.outcomes.dispute!;
  expect(decisions!.rows.map(({ engine }) => engine)).toEqual(Object.keys(expected));
  for (const [nth, { hasThing, captains }] of Object.values(expected).entries()) {
    const decided = outcome.decisions[nth]!.captains;
    expect(decided.toSorted()).toEqual(captains.toSorted());
    expect(decisions!.rows[nth]).toMatchObject({
      thing: { result: hasThing ? 'stays' : 'gone' },
      captain: { result: names(decided.map((id) => mesh.wording.nameOf(id))) || 'nobody' },
    });
  }

  const crdts = Object.entries(expected).slice(1);
  const keeping = crdts.filter(([, { hasThing }]) => hasThing).length;
  const isDisputed = doing('remove').length > 0 && doing('add').length > 0;
  expect(headline.includes(`In every CRDT, adding ‘${thing}’ beat removing it.`)).toBe(isDisputed && keeping === 4);
  expect(headline.includes('The CRDTs disagree')).toBe(isDisputed && keeping > 0 && keeping < 4);
  const dropping = crdts.filter(([, { captains }]) => captains.length < named.length).map(([name]) => name);
  expect(headline.includes('threw a captain away')).toBe(dropping.length > 0);
  if (dropping.length < 4) for (const [name] of crdts) expect(headline.includes(name)).toBe(dropping.includes(name));
  told.add(headline.replace(/‘.*’/, '_').split('.')[0]!);

  for (const { author } of named) {
    const [, stays = ''] = mesh.ownResult(mesh.rankOf(author.node)!).match(/Your name stays in: (.*?)\./) ?? [];
    for (const [name, { captains }] of Object.entries(expected))
      expect(stays.includes(name), name).toBe((captains as readonly string[]).includes(author.node));
  }
}

test.each(PLAYED)('class %i, of %i students', (seed, size) => {
  const random = new Random(`class ${seed}`);
  const mesh = new SceneClass(size!, seed);
  for (const rank of mesh.ranks) if (random.next() < 0.15) mesh.setSkew(rank, random.below(10_000) - 5_000);
  let written = 0;
  const addThings = () =>
    takeTurns(mesh, random, (rank) => mesh.write(rank, mesh.offers(rank).add?.(`thing ${written++}`)));
  const guess = (act: 'split' | 'dispute') => {
    const chosen = new Map<number, number>();
    takeTurns(mesh, random, (rank) => {
      chosen.set(rank, random.below(GUESS_ANSWERS[act].length));
      mesh.write(rank, mesh.offers(rank).guess!.choose(chosen.get(rank)!));
    });
    expect(mesh.picture().scores).toEqual([`${chosen.size} of ${size} have answered.`]);
    mesh.next();
    const counts = GUESS_ANSWERS[act].map((_, answer) => [...chosen.values()].filter((each) => each === answer).length);
    if (chosen.size > 0) {
      const most = Math.max(...counts);
      expect(mesh.picture().footnotes.join()).toContain(
        `${most} of ${chosen.size} had expected: ‘${GUESS_ANSWERS[act][counts.indexOf(most)]}’.`,
      );
    }
    for (const [rank, answer] of chosen)
      expect(mesh.ownResult(rank)).toContain(`You had expected: ‘${GUESS_ANSWERS[act][answer]}’.`);
  };

  addThings();
  mesh.next();
  addThings();
  mesh.next();
  guess('split');
  checkList(mesh, 'split');

  const before = new Set(mesh.made.keys());
  mesh.next();
  if (mesh.scene.disputed !== null) {
    takeTurns(mesh, random, (rank) =>
      mesh.write(rank, mesh.offers(rank)[random.next() < 0.5 ? 'disagree' : 'becomeCaptain']),
    );
    mesh.next();
    guess('dispute');
    checkDispute(mesh, before);
    mesh.next();
  }

  for (const _side of ['blue', 'pink']) {
    addThings();
    mesh.next();
  }
  checkList(mesh, 'clock');
});

if (PLAYED.length === CLASSES.length)
  test('these classes have brought about every kind of sentence', () => {
    expect([...told]).toEqual(
      expect.arrayContaining([
        'Last write wins kept one list. The _ side’s _ gone.',
        'Last write wins kept one list. _ gone.',
        'The _ side wrote first, and still won. The _ side’s _ gone.',
        'Last write wins lost nothing when you met.',
        'In every CRDT, adding _ beat removing it',
        'The sides didn’t contradict each other',
        ...['kept', 'overwritten', 'lost', 'lost to a clock', 'kept unplugged', 'lost unplugged'],
      ]),
    );
  });
