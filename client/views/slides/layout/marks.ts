import type { Face } from '#src/node/faces.ts';
import type { Actor, Sign, Tone } from '#src/room/slides/slide.ts';
import type { Box, Point } from '../../marks/geometry.ts';
import type { Quote } from '#src/room/slides/words.ts';

/** What a layout makes of a picture, and all that `Marks.svelte` can draw. Units are pixels of a 1280×720 projector. */

export type Ink = NonNullable<Tone> | 'text' | 'muted' | 'faint' | 'paper' | 'panel' | 'light' | 'crown' | 'accent';

export interface Paint {
  readonly fill?: Ink | undefined;
  readonly opacity?: number;
  readonly stroke?: Ink | undefined;
  readonly strokeWidth?: number;
  readonly isDashed?: boolean;
}

export type DrawnSign = Sign | 'crown' | 'mask' | 'refused' | 'equal' | 'arrow left' | 'arrow right';

export type Mark =
  | ({ readonly kind: 'box'; readonly box: Box; readonly radius: number } & Paint)
  | ({ readonly kind: 'path'; readonly d: string } & Paint)
  | ({ readonly kind: 'sign'; readonly sign: DrawnSign; readonly size: number; readonly ink: Ink } & Point)
  | ({
      readonly kind: 'text';
      readonly text: string;
      readonly fontPx: number;
      readonly ink: Ink;
      readonly anchor: 'start' | 'middle' | 'end';
      /** The student whose name this is. */
      readonly nameOf?: string | undefined;
      /** The student's words that this shows, perhaps shortened. */
      readonly quote?: Quote | undefined;
    } & Point)
  | ({
      readonly kind: 'face';
      readonly face: Face | undefined;
      readonly radius: number;
      readonly state: Actor['state'];
      readonly tone: Tone;
      readonly isDark: boolean;
    } & Point)
  /** An arrow's way, which takes clicks. */
  | { readonly kind: 'target'; readonly d: string; readonly number: number }
  | { readonly kind: 'wall'; readonly from: Point; readonly to: Point }
  /** Marks that are laid out around (0, 0), and drawn larger at this point. */
  | ({ readonly kind: 'enlarged'; readonly scale: number; readonly marks: readonly Mark[] } & Point)
  /** Marks that come to their places from this offset, once for each `key`. */
  | { readonly kind: 'travelling'; readonly key: string; readonly from: Point; readonly marks: readonly Mark[] };
