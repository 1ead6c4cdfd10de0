import type { Actor, Panel, Thing } from '../../room/slides/slide.ts';
import type { Bodies, SeenMessage } from './history.ts';
import type { LabTypes } from './protocol.ts';
import type { NodeId } from '../../node/vocabulary.ts';
import type { PlayerGroup, PlayerGroups, PlayerView } from './players.ts';
import type { Words } from '../../room/slides/words.ts';

/** How a lab looks. It says that once, in `reports` and `messages`, and `default-look.ts` works out all pictures from those. */

export interface Look<T extends LabTypes> extends Partial<Pictures<T>> {
  /** What a student's phone says. A list has the nodes' roles in order, and all further nodes have its last. */
  readonly role?: readonly Role[] | RoleOf<T>;
  /** What a node shows once it has reported a field. A field without an entry isn't drawn. */
  readonly reports?: {
    readonly [Field in keyof T['reported']]?: (
      value: T['reported'][Field],
      self: ReportingPlayer<T>,
    ) => ReportLook<keyof T['reported'] & string> | null;
  };
  readonly messages?: MessageLooks<T>;
}

/** With the defaults filled in. */
export type CompleteLook<T extends LabTypes> = Pictures<T> &
  Required<Pick<Look<T>, 'reports' | 'messages'>> & { readonly role: RoleOf<T> };

/** Use `say` and `who` for a text with a name in it. */
export type Text = string | Words;

/** A few words in a pill. Blue and pink are for rival values, and `good` and `bad` judge. */
export interface Pill extends Pick<Thing, 'tone' | 'sign'> {
  readonly text: Text;
}

export interface ReportLook<Field extends string = string> extends Pill {
  /**
   * What the node did, in the simple past and without its subject: ‘read €12’. Its phone puts ‘You’ before that, and a
   * slide its name.
   */
  readonly did?: Text;
  /**
   * For what lasts, such as holding a lock: the field whose next report ends it, which may be this one again. A slide
   * then draws a bar, so that ‘at the same time’ can be seen.
   */
  readonly until?: Field;
  /** The projector shows it during the round. Players can see that, so it must be something that all nodes may know. */
  readonly isPublic?: true;
}

export type ReportingPlayer<T extends LabTypes> = Pick<PlayerView<T>, 'id' | 'group' | 'reported'>;

/**
 * What is written on each type of message's arrow. The reply to `get` is `get-answer`. The default is the type, and null
 * leaves a message off slides and phones. Only messages whose look is a function are recorded with their bodies.
 */
export type MessageLooks<T extends LabTypes> = {
  readonly [M in keyof Bodies<T>]?: string | null | ((body: Bodies<T>[M], message: SeenMessage<T>) => string | Pill);
};

export type RoleOf<T extends LabTypes> = (
  self: PlayerView<T>,
  settings: T['settings'],
  nameOf: (id: NodeId) => string,
) => Role;

/** A student's role, as shown on their page. */
export interface Role {
  /** For example 'The coordinator'. The whole class sees it on the teacher's screen, so keep secrets in `text`. */
  readonly title: string;
  /** The student's task, and what the node knows right now. */
  readonly text: string;
  /** In a lab on the board: the key of the board's text that the student may type in right now. */
  readonly editableTextKey?: string | undefined;
}

/** The one number that shows a round's progress, such as ‘3 of 7’ and ‘know the rumour’. */
export type LiveValue = readonly [value: number | string, label: string];

/**
 * What a node believed or had, in a word or two, for its row of a timeline. States that end with the same word have the
 * same colour, and those that begin with 'no' are grey.
 *
 * @param rows the nodes in the timeline
 */
export type StateLabel<T extends LabTypes> = (
  id: NodeId,
  reported: Partial<T['reported']>,
  rows: readonly NodeId[],
  nameOf: (id: NodeId) => string,
) => string | null;

/** Each of these replaces a default, for a lab that can draw it better. */
export interface Pictures<T extends LabTypes> {
  /** Shown with the question, when nobody has a role yet. */
  readonly setUp: (settings: T['settings']) => Panel['picture'];
  /** How many nodes, from the first on, stand above the others. */
  readonly topRowCount: number;
  /** The node to whose left the lab's wall stands. */
  readonly wallBefore?: (group: PlayerGroup<T>, settings: T['settings']) => NodeId | undefined;
  /** A node as the whole class may see it. */
  readonly actorOf: (player: Omit<PlayerView<T>, 'secret'>, settings: T['settings']) => Actor;
  /** What only its own phone adds to that. */
  readonly secretsOf?: (self: PlayerView<T>) => Partial<Actor>;
  /** Null for a message that isn't drawn. The projector only has its body if its entry in `messages` is a function. */
  readonly carriedBy: (message: SeenMessage<T>, settings: T['settings']) => Thing | null;
  /**
   * Players can see the projector. If a message would tell them what their nodes can't know, this says what is drawn
   * there instead, and the projector doesn't show whether it arrives.
   */
  readonly inPublic?: (message: SeenMessage<T>, group: PlayerGroup<T>) => Thing | null;
  /** What the signs on the teams' stages mean. With several teams, those have no room for their words. */
  readonly legend?: readonly Thing[];
  /** What the projector shows during the round, in the place of a stage for each team. */
  readonly ofClass?: (groups: PlayerGroups<T>, settings: T['settings']) => Panel[];
  /** What a phone shows during the round, in the place of a stage with its node's last messages. */
  readonly ofNode?: (self: PlayerView<T>) => Panel['picture'];
  /** What the projector says beside a group during the round. It mustn't give a secret away. */
  readonly live?: (group: PlayerGroup<T>, settings: T['settings']) => LiveValue | null;
  /** What ‘What if …?’ and puzzles write on a node's line. */
  readonly stateLabel: StateLabel<T>;
  /** Puts a node's secret into words, which the class sees next to its name when the round is over. */
  readonly describeSecret?: (secret: T['secret']) => string | null;
}

/** What a lab with its own slides draws itself, so that they and its round have the same places, actors and things. */
export type OwnPictures<T extends LabTypes> = Omit<Pictures<T>, 'stateLabel'>;

export const wordsOf = (text: Text): Words => (typeof text === 'string' ? [text] : text);
