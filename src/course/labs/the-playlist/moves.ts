import * as v from 'valibot';
import { sideOf } from '../../../lesson/lab-kit/board-lab.ts';
import {
  boardMessages as messages,
  boardReports,
  playOnBoard,
  RoundFields,
  WRITE_WITHIN_MS,
} from '../../../lesson/lab-kit/board-round.ts';
import type { LabHost, LabProtocol, Messages, Player, Reported } from '../../../lesson/lab-kit/lab.ts';
import type { WithBoard } from '../../../lesson/lab-kit/services.ts';

export const SONGS = ['Jolene', 'Imagine', 'Hey Jude', 'Waterloo'];
export const SONG = SONGS.at(-1)!;

export const FOLDERS = ['Photos', 'Trips'] as const;
export type Folder = (typeof FOLDERS)[number];
export const ROOT = 'Home';
export const otherThan = (folder: Folder): Folder => (folder === 'Photos' ? 'Trips' : 'Photos');

/** Each side moves another folder. */
export const folderOf = (place: number, size: number) => FOLDERS[sideOf(place, size)];

const parent = v.picklist([ROOT, ...FOLDERS]);

const reports = {
  ...boardReports,
  /** Whether it has moved something, and how many edits its board knows. */
  hasMoved: v.boolean(),
  edits: v.number(),
  /** The position to which it moved the song. */
  to: v.number(),
  /** The beginning of the list in Yjs. */
  playlist: v.array(v.string()),
  /** How often the song is in the list: in Yjs, and in our CRDT, which can move an item as Loro does. */
  inYjs: v.number(),
  inMovable: v.number(),
  /** The folder that each folder is in, in Yjs. */
  parents: v.object({ Photos: parent, Trips: parent }),
};

export type LabTypes = {
  settings: { moved: 'a song' | 'folders' };
  /** Null if the student lets it pass. */
  choices: { position: number | null; folder: Folder | null };
  persisted: { opening: string; isDone: boolean };
  services: WithBoard;
  reported: Reported<typeof reports>;
  messages: Messages<typeof messages>;
};

/** As many as a phone shows. */
const MAX_REPORTED_SONGS = 8;

export const moves: LabProtocol<LabTypes> = { lane: 'stream', messages, reports, recovers: true, create };

function create(host: LabHost<LabTypes>): Player<LabTypes> {
  const { self, group, persisted } = host;
  const fields = new RoundFields(host);
  const isSong = host.settings.moved === 'a song';
  const listIn = (engine: 'yjs' | 'crdt') => fields.read(engine, 'list', 'playlist') ?? [];

  /** Somebody who can see that the song has moved up leaves it there. */
  const moveSong = (to: number): void => {
    const from = listIn('crdt').indexOf(SONG);
    if (from === SONGS.length - 1) fields.edit({ do: 'move', key: 'playlist', from, to });
  };

  /** The board has no trees. As in most apps on Yjs, each folder has a value that names its parent. */
  const parentOf = (folder: Folder) => {
    const value = fields.read('yjs', 'value', `${folder} is in`);
    return FOLDERS.find((each) => each === value) ?? ROOT;
  };

  /** Like any file manager, it refuses to move a folder into one that is inside it. */
  const moveFolder = (folder: Folder): void => {
    if (FOLDERS.every((each) => parentOf(each) === ROOT))
      fields.edit({ do: 'set', key: `${folder} is in`, value: otherThan(folder) });
  };

  /** Reports what the board has now. */
  const count = (): void => {
    const timesIn = (engine: 'yjs' | 'crdt') => listIn(engine).filter((song) => song === SONG).length;
    const playlist = listIn('yjs')
      .filter((song) => SONGS.includes(song))
      .slice(0, MAX_REPORTED_SONGS);
    if (isSong) host.report({ playlist, inYjs: timesIn('yjs'), inMovable: timesIn('crdt') });
    else host.report({ parents: { Photos: parentOf('Photos'), Trips: parentOf('Trips') } });
    host.report({ hasMoved: fields.ownEdits.length > 0, edits: fields.edits.length });
    host.report({ isDone: persisted.isDone ?? false, has: fields.mark });
  };

  const write = (): void => {
    if (persisted.isDone) return;
    const until = { withinMs: WRITE_WITHIN_MS, otherwise: () => null };
    const chosen = (choice: number | Folder | null): void => {
      if (typeof choice === 'number') {
        moveSong(choice);
        host.report({ to: choice });
      } else if (choice !== null) moveFolder(choice);
      host.persist({ isDone: true });
      count();
    };
    if (isSong) host.choose('position', [0, 1, 2], chosen, until);
    else host.choose('folder', [folderOf(group.indexOf(self), group.length)], chosen, until);
  };

  return playOnBoard(host, {
    open: () =>
      isSong
        ? fields.open(...SONGS.map((item, position) => ({ do: 'insert', key: 'playlist', position, item }) as const))
        : fields.open(...FOLDERS.map((folder) => ({ do: 'set', key: `${folder} is in`, value: ROOT }) as const)),
    begun: () => host.report({ hasBegun: true }),
    write,
    count: fields.ifChanged(count),
  });
}
