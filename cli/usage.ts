/** Wrong options. The command says so without a stack, and ends with exit code 2. */
export class BadQuestion extends Error {}

export function whole(option: string, text: string, min: number, max: number): number {
  const number = Number(text);
  if (/^\d+$/.test(text) && number >= min && number <= max) return number;
  throw new BadQuestion(`--${option} must be a whole number from ${min} to ${max}, not '${text}'`);
}

/** @param main returns the exit code */
export async function answer(main: () => Promise<number>): Promise<void> {
  try {
    process.exitCode = await main();
  } catch (error) {
    const isTheirs = error instanceof BadQuestion || (error as { code?: string }).code?.startsWith('ERR_PARSE_ARGS');
    console.error(isTheirs ? (error as Error).message : error);
    process.exitCode = 2;
  }
}
