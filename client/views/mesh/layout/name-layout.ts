import type { Box, Point } from './geometry.ts';
import {
  ABOVE,
  BELOW,
  fitText,
  fontPxFor,
  LARGE_FONT_PX,
  LEFT,
  LINE_PX,
  type LabelledNode,
  nameAt,
  type PlacedName,
  RIGHT,
  textWidthPx,
} from './name-position.ts';
import { MAX_WITH_RAYS, type NodePlace, type Places } from './ring.ts';

type Names = ReadonlyMap<string, PlacedName>;

/**
 * Puts each name on a side of its disc where it's inside the picture and covers nothing. Even small discs get large
 * names, if those point outwards, stay apart, and needn't be cut for it.
 */
export function placeNames(nodes: readonly LabelledNode[], places: Places, box: Box): Names {
  const usual = namesSized(fontPxFor, nodes, places, box);
  const hasRoom = [...places.values()].every(({ ray, spacing }) => ray !== null && spacing >= LINE_PX);
  if (!hasRoom) return usual;
  const large = namesSized(() => LARGE_FONT_PX, nodes, places, box);
  const cutCount = (names: Names) => [...names.values()].filter(({ text }) => text.endsWith('…')).length;
  return cutCount(large) <= cutCount(usual) ? large : usual;
}

function namesSized(
  fontPxOf: (place: NodePlace) => number,
  nodes: readonly LabelledNode[],
  places: Places,
  box: Box,
): Names {
  const occupiedBoxes = [...places.values()].map((place) => squareAround(place, place.radius + 2));
  const names = new Map<string, PlacedName>();
  for (const node of nodes) {
    const place = places.get(node.id);
    if (place === undefined || place.isNameless) continue;
    if (place.ray !== null) {
      names.set(
        node.id,
        nameAt(place.ray, node, place, (places.size > MAX_WITH_RAYS.nodes && place.area) || box, fontPxOf(place)),
      );
      continue;
    }
    const at = (side: number): PlacedName => nameAt(side, node, place, box, fontPxOf(place));
    const below = withinRow(at(BELOW), place, places);
    const options = [below, { ...below, caption: null }, at(ABOVE), at(RIGHT), at(LEFT)];
    const [best] = options
      .map((name) => {
        const frame = frameOf(name, place);
        const covered = occupiedBoxes.filter((other) => overlap(other, frame)).length;
        const outside = contains(box, frame) ? 0 : 99;
        const cut = name.text === node.name ? 0 : 1.5;
        const beyondWall = contains(place.area ?? box, frame) ? 0 : 1;
        return { name, frame, penalty: covered + outside + beyondWall + cut };
      })
      .sort((a, b) => a.penalty - b.penalty);
    occupiedBoxes.push(best!.frame);
    names.set(node.id, best!.name);
  }
  return names;
}

/** The caption below a name may reach halfway to the next disc in its row, whose own caption takes the other half. */
function withinRow(name: PlacedName, disc: Point, places: Places): PlacedName {
  if (name.caption === null) return name;
  const row = [...places.values()].filter((other) => other !== disc && Math.abs(other.y - disc.y) < LINE_PX);
  const widthPx = Math.min(...row.map(({ x }) => Math.abs(x - disc.x)));
  return { ...name, caption: fitText(name.caption, widthPx, name.fontPx) };
}

function frameOf({ x, y, anchor, text, fontPx, caption }: PlacedName, disc: Point): Box {
  const width = textWidthPx(text, fontPx);
  const left = disc.x + x - { start: 0, middle: width / 2, end: width }[anchor];
  const top = disc.y + y - fontPx * 0.6;
  return { left, top, right: left + width, bottom: top + fontPx * 1.2 + (caption === null ? 0 : LINE_PX) };
}

function squareAround({ x, y }: Point, half: number): Box {
  return { left: x - half, right: x + half, top: y - half, bottom: y + half };
}

function overlap(a: Box, b: Box): boolean {
  return a.left < b.right && b.left < a.right && a.top < b.bottom && b.top < a.bottom;
}

function contains(box: Box, { left, top, right, bottom }: Box): boolean {
  return left >= box.left && right <= box.right && top >= box.top && bottom <= box.bottom;
}
