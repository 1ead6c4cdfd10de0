/**
 * The projector explains a lab's round in numbered steps, called moments. This gives the CSS class for a part of a
 * diagram that appears at `moment`: `to-come` hides it before then, `pointed-at` highlights it at that moment, and
 * afterwards it has none. Without `currentMoment`, no part has one.
 */
export function revealClassOf(
  moment: number | undefined,
  currentMoment: number | undefined,
): 'to-come' | 'pointed-at' | null {
  if (moment === undefined || currentMoment === undefined || moment < currentMoment) return null;
  return moment === currentMoment ? 'pointed-at' : 'to-come';
}
