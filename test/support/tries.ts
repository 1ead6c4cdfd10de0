/** True in `npm run test:long`, which plays every case and many seeds. */
export const PLAYS_ALL = process.env['NETSPLIT_TEST_ALL'] !== undefined;

/** How often to run a random test: a few times in CI, and many times if all is played. */
export const tries = (few: number, many: number): number => (PLAYS_ALL ? many : few);
