import { ANIMALS } from '#src/room/identity/animals.ts';
import { randomUnit } from '../random.ts';

export function animalName(taken: ReadonlySet<string>): string {
  const free = ANIMALS.filter((animal) => !taken.has(animal));
  if (free.length > 0) return free[Math.floor(randomUnit() * free.length)]!;
  for (let number = 2; ; number++) {
    const name = `${ANIMALS[Math.floor(randomUnit() * ANIMALS.length)]} ${number}`;
    if (!taken.has(name)) return name;
  }
}
