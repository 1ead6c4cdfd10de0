/**
 * The projector explains a round moment by moment. This gives the CSS class for a part of a diagram that appears at
 * `moment`: hidden before then, highlighted at that moment, and plain afterwards. Without `currentMoment`, all parts
 * are plain.
 */
export function revealClassOf(
  moment: number | undefined,
  currentMoment: number | undefined,
): 'to-come' | 'pointed-at' | null {
  if (moment === undefined || currentMoment === undefined || moment < currentMoment) return null;
  return moment === currentMoment ? 'pointed-at' : 'to-come';
}
