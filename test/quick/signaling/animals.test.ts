import { expect, test } from 'vitest';
import { dealAnimal } from '#signaling/rooms/animals.ts';
import { FACES, isDefaultName } from '#src/node/faces.ts';

function seat(count: number) {
  const tabs: { animal: ReturnType<typeof dealAnimal>; seatedAs: 'node' | null }[] = [];
  while (tabs.length < count) tabs.push({ animal: dealAnimal(tabs, []), seatedAs: 'node' });
  return tabs;
}

test('in a lecture, faces repeat evenly, and names don’t repeat', () => {
  const animals = seat(150).map(({ animal }) => animal);
  expect(animals.map(({ face }) => face)).toEqual([...FACES, ...FACES, ...FACES, ...FACES].slice(0, 150));
  expect(new Set(animals.map(({ name }) => name)).size).toBe(150);
  expect(animals.filter(({ face, name }) => !name.startsWith(face) || !isDefaultName(name))).toEqual([]);
});

test('the face of a tab that has left is only dealt again when no other is free', () => {
  const afterSecondLeft = (count: number) =>
    dealAnimal(
      seat(count).map((tab, nth) => (nth === 1 ? { ...tab, seatedAs: null } : tab)),
      [],
    ).face;
  expect([afterSecondLeft(3), afterSecondLeft(FACES.length)]).toEqual([FACES[3], FACES[1]]);
});

test('a default name gives way to one that a student has typed', () => {
  expect(dealAnimal([], ['fox'])).toEqual({ face: 'Fox', name: 'Fox 2' });
});

test('if only the face of a tab that has just left is free, its name is still kept for it', () => {
  const [fox, ...others] = seat(FACES.length);
  expect(dealAnimal([...others, { ...fox!, seatedAs: null }], [])).toEqual({ face: 'Fox', name: 'Fox 2' });
});
