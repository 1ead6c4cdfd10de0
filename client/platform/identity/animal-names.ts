import { ANIMALS } from '#src/room/identity/animals.ts';
import { randomUnit } from '../random.ts';

/** A random name for a student who hasn't typed one. Once all animals are taken, a number is added: ‘Otter 2’. */
export function animalName(takenNames: ReadonlySet<string>): string {
  const freeNames = ANIMALS.filter((animal) => !takenNames.has(animal));
  if (freeNames.length > 0) return freeNames[Math.floor(randomUnit() * freeNames.length)]!;
  for (let number = 2; ; number++) {
    const name = `${ANIMALS[Math.floor(randomUnit() * ANIMALS.length)]} ${number}`;
    if (!takenNames.has(name)) return name;
  }
}
