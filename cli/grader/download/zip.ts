import { deflateRawSync } from 'node:zlib';
import { crc32 } from '#src/node/wire/frame.ts';

/** 1 January 1980, as a date of MS-DOS. A fixed date makes builds reproducible. */
const DATE = 0x21;

/** The flag which says that file names are in UTF-8. */
const FLAGS = 0x0800;
const DEFLATED = 8;

/** A ZIP archive of these text files. */
export function zipOf(files: { readonly [path: string]: string }): Buffer {
  const contents: Buffer[] = [];
  const directory: Buffer[] = [];
  let at = 0;
  for (const [path, text] of Object.entries(files)) {
    const name = Buffer.from(path);
    const raw = Buffer.from(text);
    const packed = deflateRawSync(raw);
    // The fields that both headers share: version, flags, method, time, date, checksum, sizes, lengths.
    const header = Buffer.alloc(26);
    header.writeUInt16LE(20, 0);
    header.writeUInt16LE(FLAGS, 2);
    header.writeUInt16LE(DEFLATED, 4);
    header.writeUInt16LE(DATE, 8);
    header.writeUInt32LE(crc32(raw), 10);
    header.writeUInt32LE(packed.length, 14);
    header.writeUInt32LE(raw.length, 18);
    header.writeUInt16LE(name.length, 22);
    contents.push(Buffer.from('PK\u0003\u0004'), header, name, packed);
    const directoryTail = Buffer.alloc(14);
    directoryTail.writeUInt32LE(at, 10);
    directory.push(Buffer.from('PK\u0001\u0002\u0014\u0000', 'latin1'), header, directoryTail, name);
    at += 4 + header.length + name.length + packed.length;
  }
  const centralDirectory = Buffer.concat(directory);
  const end = Buffer.alloc(22);
  end.write('PK\u0005\u0006', 'latin1');
  end.writeUInt16LE(Object.keys(files).length, 8);
  end.writeUInt16LE(Object.keys(files).length, 10);
  end.writeUInt32LE(centralDirectory.length, 12);
  end.writeUInt32LE(at, 16);
  return Buffer.concat([...contents, centralDirectory, end]);
}
