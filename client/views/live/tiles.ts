import {
  mdiAirplane,
  mdiAnchor,
  mdiBalloon,
  mdiBasketball,
  mdiBed,
  mdiBell,
  mdiBicycle,
  mdiBookOpenVariant,
  mdiCactus,
  mdiCakeVariant,
  mdiCamera,
  mdiCar,
  mdiCarrot,
  mdiCoffee,
  mdiContentCut,
  mdiDice5,
  mdiFeather,
  mdiFish,
  mdiFlag,
  mdiFlowerTulip,
  mdiFoodApple,
  mdiFormatText,
  mdiFruitCherries,
  mdiGift,
  mdiGraveStone,
  mdiGuitarAcoustic,
  mdiHamburger,
  mdiHammer,
  mdiHatFedora,
  mdiIceCream,
  mdiKeyVariant,
  mdiLadder,
  mdiLightbulb,
  mdiMagnet,
  mdiMoonWaningCrescent,
  mdiMushroom,
  mdiPencil,
  mdiPineTree,
  mdiPizza,
  mdiPuzzle,
  mdiRobot,
  mdiRocket,
  mdiSailBoat,
  mdiShoeSneaker,
  mdiSnowman,
  mdiSofa,
  mdiStar,
  mdiTent,
  mdiTractor,
  mdiTrain,
  mdiTrophy,
  mdiTrumpet,
  mdiTshirtCrew,
  mdiUmbrella,
} from '@mdi/js';
import { counted } from '#src/lesson/lab-kit/wording.ts';
import {
  countOf,
  type MarkedList,
  type MarkedThing,
  type ThingMark,
  WRONG_MARKS,
  type WrongMark,
} from '#src/protocols/list/marks.ts';
import { isSharedThing, type ThingName } from '#src/protocols/list/things.ts';
import type { Tone } from '#src/room/slides/slide.ts';
import type { Ink, Mark, Paint } from '../slides/layout/marks.ts';
import { framed, type Piece, roundSign, type Size } from '../slides/layout/pieces.ts';
import { SIGN_SIZE } from '../slides/signs.ts';

/** The marks and words that the projector and the phones share in the live class. A thing is a tile with its picture. */

const THING_PATHS: { readonly [Name in TileLook['name']]: string } = {
  edit: mdiFormatText,
  tombstone: mdiGraveStone,
  blank: '',
  anchor: mdiAnchor,
  apple: mdiFoodApple,
  ball: mdiBasketball,
  balloon: mdiBalloon,
  bed: mdiBed,
  bell: mdiBell,
  bike: mdiBicycle,
  boat: mdiSailBoat,
  book: mdiBookOpenVariant,
  burger: mdiHamburger,
  cactus: mdiCactus,
  cake: mdiCakeVariant,
  camera: mdiCamera,
  car: mdiCar,
  carrot: mdiCarrot,
  cherry: mdiFruitCherries,
  die: mdiDice5,
  feather: mdiFeather,
  fish: mdiFish,
  flag: mdiFlag,
  flower: mdiFlowerTulip,
  gift: mdiGift,
  guitar: mdiGuitarAcoustic,
  hammer: mdiHammer,
  hat: mdiHatFedora,
  'ice cream': mdiIceCream,
  key: mdiKeyVariant,
  ladder: mdiLadder,
  lamp: mdiLightbulb,
  magnet: mdiMagnet,
  moon: mdiMoonWaningCrescent,
  mug: mdiCoffee,
  mushroom: mdiMushroom,
  pencil: mdiPencil,
  pizza: mdiPizza,
  plane: mdiAirplane,
  puzzle: mdiPuzzle,
  robot: mdiRobot,
  rocket: mdiRocket,
  shirt: mdiTshirtCrew,
  shoe: mdiShoeSneaker,
  snowman: mdiSnowman,
  sofa: mdiSofa,
  star: mdiStar,
  tent: mdiTent,
  tractor: mdiTractor,
  train: mdiTrain,
  tree: mdiPineTree,
  trophy: mdiTrophy,
  trumpet: mdiTrumpet,
  umbrella: mdiUmbrella,
};

export interface TileLook {
  readonly name: ThingName | 'edit' | 'tombstone' | 'blank';
  readonly tone?: Tone;
  readonly mark?: ThingMark;
  /** The tile of an edit that takes its thing off has a minus. */
  readonly kind?: string;
  /** A student's own thing has a ring. */
  readonly isOwn?: boolean;
}

/** The icons are in no slide, so only the live class downloads them. */
const iconPiece = (d: string, ink: Ink, size: number): Piece => ({
  width: size,
  height: size,
  at: ({ x, y }) => [
    {
      kind: 'enlarged',
      x: x - size / 2,
      y: y - size / 2,
      scale: size / SIGN_SIZE,
      marks: [{ kind: 'path', d, fill: ink }],
    },
  ],
});

/** A thing that should be there and isn't is hollow. One that shouldn't be there, and is, is solid red. */
function paintOf({ name, tone, mark = 'right' }: TileLook): Paint & { readonly ink: Ink } {
  if (name === 'tombstone') return { fill: 'panel', stroke: 'faint', ink: 'muted' };
  if (mark === 'missing') return { fill: 'paper', stroke: 'bad', ink: 'bad' };
  if (mark === 'not given') return { fill: 'paper', stroke: 'muted', isDashed: true, ink: 'muted' };
  const usual = isSharedThing(name) ? 'text' : 'muted';
  return { fill: mark === 'right' ? (tone ?? usual) : 'bad', stroke: 'paper', strokeWidth: 1, ink: 'paper' };
}

export function tilePiece(look: TileLook, size: number): Piece {
  const { ink, ...paint } = paintOf(look);
  const icon = iconPiece(THING_PATHS[look.name], ink, 0.76 * size);
  const tile = framed(icon, { width: size, height: size }, size / 5, paint);
  if (look.mark === 'duplicate') {
    // It lies on top of a second tile, as in the usual icon for a copy.
    const [front, shift] = [tilePiece({ ...look, mark: 'back' }, 0.82 * size), 0.09 * size];
    const behind = tilePiece({ name: 'blank', mark: 'missing' }, 0.82 * size);
    const at: Piece['at'] = ({ x, y }) => [
      ...behind.at({ x: x + shift, y: y - shift }),
      ...front.at({ x: x - shift, y: y + shift }),
    ];
    return { ...tile, at };
  }
  if (look.isOwn) {
    const ring = framed(tile, { width: size + 4, height: size + 4 }, size / 4, { stroke: 'blue', strokeWidth: 4 });
    return { ...tile, at: ring.at };
  }
  if (look.kind !== 'off') return tile;
  const minus = roundSign('refused', 'paper', { fill: 'text' }, 0.42 * size);
  return { ...tile, at: ({ x, y }) => [...tile.at({ x, y }), ...minus.at({ x: x + 0.36 * size, y: y - 0.36 * size })] };
}

/** How far apart tiles stand if this many are to fit into a box, in rows, as large as they can be. */
export function tileStepFor(count: number, { width, height }: Size, maxStep: number): number {
  let best = 0;
  for (let rows = 1; height / rows > best; rows++)
    best = Math.max(best, Math.min(height / rows, width / Math.ceil(count / rows), maxStep));
  return best;
}

/** The things that an engine lacks come after its list, and a gap. */
export function tilesOf(list: MarkedList | null): (MarkedThing | null)[] {
  const { present = [], absent = [] } = list ?? {};
  return absent.length === 0 ? [...present] : [...present, null, ...absent];
}

/** How much of its step a tile fills. */
export const TILE_SHARE = 0.88;

/** The thousandth keeps a row whole whose step was found by dividing its width. */
export const tilesPerRow = (width: number, step: number): number => Math.max(1, Math.floor(width / step + 0.001));

/** In rows of that width, from their top left corner. */
export function centreOfTile(index: number, width: number, step: number): { x: number; y: number } {
  const perRow = tilesPerRow(width, step);
  return { x: ((index % perRow) + 0.5) * step, y: (Math.floor(index / perRow) + 0.5) * step };
}

/** Tiles in rows, from a box's top left corner. Null leaves a gap. */
export function tileRows(
  looks: readonly (TileLook | null)[],
  left: number,
  top: number,
  width: number,
  step: number,
): Mark[] {
  return looks.flatMap((look, index) => {
    const { x, y } = centreOfTile(index, width, step);
    return look === null ? [] : tilePiece(look, TILE_SHARE * step).at({ x: left + x, y: top + y });
  });
}

/** Marks a link that a student has cut. The teacher's cuts are bricks. */
export const scissorsPiece = (size: number): Piece => iconPiece(mdiContentCut, 'bad', size);

/** Such as ‘9 missing’ and ‘2 back’. None if the list is as the class has meant it. */
export const faultsOf = (list: MarkedList): { readonly mark: WrongMark; readonly text: string }[] =>
  WRONG_MARKS.flatMap((mark) => {
    const count = countOf(list, mark);
    return count === 0 ? [] : { mark, text: mark === 'duplicate' ? counted(count, mark) : `${count} ${mark}` };
  });

export const NO_FAULTS_TEXT = 'all right';

/** A list for a screen reader. */
export const describeList = ({ present, absent }: MarkedList): string =>
  [...present, ...absent].map(({ name, mark }) => (mark === 'right' ? name : `${name} (${mark})`)).join(', ');
