/** The class for a part of a diagram while the story is told up to the moment `at`. Without `at`, all of it is shown. */
export function revealOf(moment: number | undefined, at: number | undefined): 'to-come' | 'pointed-at' | null {
  if (moment === undefined || at === undefined || moment < at) return null;
  return moment === at ? 'pointed-at' : 'to-come';
}
