import {
  mdiAnchor,
  mdiBalloon,
  mdiBasketball,
  mdiBell,
  mdiBicycle,
  mdiBookOpenVariant,
  mdiCactus,
  mdiCakeVariant,
  mdiCamera,
  mdiCarrot,
  mdiCoffee,
  mdiContentCut,
  mdiFish,
  mdiFlowerTulip,
  mdiFoodApple,
  mdiFormatText,
  mdiGift,
  mdiGuitarAcoustic,
  mdiHamburger,
  mdiHammer,
  mdiKeyVariant,
  mdiLightbulb,
  mdiPencil,
  mdiPizza,
  mdiRocket,
  mdiSailBoat,
  mdiSofa,
  mdiTent,
  mdiTshirtCrew,
  mdiUmbrella,
} from '@mdi/js';
import type { ListEngine, ReplicaSummary, ThingFate, ListThing } from '#src/protocols/board/shared-list.ts';
import type { Tone } from '#src/room/slides/slide.ts';
import type { Ink } from '../slides/layout/marks.ts';
import { framed, type Piece, roundSign } from '../slides/layout/pieces.ts';
import { SIGN_SIZE } from '../slides/signs.ts';

/** The marks and words that the projector and the phones share in the live class. A thing is a tile with its picture. */

const THING_PATHS: { readonly [Name in ListThing['name']]: string } = {
  edit: mdiFormatText,
  anchor: mdiAnchor,
  apple: mdiFoodApple,
  ball: mdiBasketball,
  balloon: mdiBalloon,
  bell: mdiBell,
  bike: mdiBicycle,
  boat: mdiSailBoat,
  book: mdiBookOpenVariant,
  burger: mdiHamburger,
  cactus: mdiCactus,
  cake: mdiCakeVariant,
  camera: mdiCamera,
  carrot: mdiCarrot,
  fish: mdiFish,
  flower: mdiFlowerTulip,
  gift: mdiGift,
  guitar: mdiGuitarAcoustic,
  hammer: mdiHammer,
  key: mdiKeyVariant,
  lamp: mdiLightbulb,
  mug: mdiCoffee,
  pencil: mdiPencil,
  pizza: mdiPizza,
  rocket: mdiRocket,
  shirt: mdiTshirtCrew,
  sofa: mdiSofa,
  tent: mdiTent,
  umbrella: mdiUmbrella,
};

export interface TileLook {
  readonly name: ListThing['name'];
  readonly tone?: Tone;
  readonly fate?: ThingFate;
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

/** A thing that an engine lacks is hollow. If it's lost, it has a cross at its corner, which leaves the picture readable. */
export function tilePiece({ name, tone, fate = 'kept' }: TileLook, size: number): Piece {
  const ink = ({ kept: 'paper', lost: 'bad', 'not given': 'muted' } as const)[fate];
  const paint =
    fate === 'kept'
      ? ({ fill: tone ?? 'muted', stroke: 'paper', strokeWidth: 1 } as const)
      : ({ fill: 'paper', stroke: ink, isDashed: fate === 'not given' } as const);
  const tile = framed(iconPiece(THING_PATHS[name], ink, 0.76 * size), { width: size, height: size }, size / 5, paint);
  if (fate !== 'lost') return tile;
  const cross = roundSign('no', 'paper', { fill: 'bad' }, 0.42 * size);
  return { ...tile, at: ({ x, y }) => [...tile.at({ x, y }), ...cross.at({ x: x + 0.36 * size, y: y - 0.36 * size })] };
}

/** Marks a link that a student has cut. The teacher's cuts are bricks. */
export const scissorsPiece = (size: number): Piece => iconPiece(mdiContentCut, 'bad', size);

export const LIST_ENGINE_WORDS: { readonly [Engine in ListEngine]: { readonly name: string; readonly kind: string } } =
  {
    lww: { name: 'Last write wins', kind: 'the list is one value' },
    yjs: { name: 'Yjs', kind: 'a CRDT library' },
    automerge: { name: 'Automerge', kind: 'a CRDT library' },
  };

/** Such as ‘3 lost’ or ‘all 12’. */
export function verdictOf({ counts }: ReplicaSummary): {
  readonly text: string;
  readonly ink: 'good' | 'bad' | 'muted';
} {
  if (counts.lost > 0) return { text: `${counts.lost} lost`, ink: 'bad' };
  if (counts['not given'] > 0) return { text: `${counts['not given']} not given`, ink: 'muted' };
  if (counts.kept === 0) return { text: 'empty', ink: 'muted' };
  return { text: counts.kept > 2 ? `all ${counts.kept}` : `${counts.kept} kept`, ink: 'good' };
}
