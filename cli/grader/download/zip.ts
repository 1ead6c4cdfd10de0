import { deflateRawSync } from 'node:zlib';
import { crc32 } from '#src/node/wire/frame.ts';

/** 1 January 1980, as a date of MS-DOS. A fixed date makes builds reproducible. */
const DOS_DATE = 0x21;

const UTF8_NAMES_FLAG = 0x0800;
const METHOD_DEFLATE = 8;

const LOCAL_HEADER_SIGNATURE = 'PK\u0003\u0004';
/** The signature of a directory entry, and then the version that made it: 2.0. */
const DIRECTORY_ENTRY_START = 'PK\u0001\u0002\u0014\u0000';
const END_RECORD_SIGNATURE = 'PK\u0005\u0006';

/** Deflate needs version 2.0 of the format. */
const VERSION_NEEDED = 20;

/** A ZIP archive of a project that students download. Its layout is that of PKWARE's APPNOTE, section 4.3. */
export function zipOf(files: { readonly [path: string]: string }): Buffer {
  const contents: Buffer[] = [];
  const directoryParts: Buffer[] = [];
  let offset = 0;
  for (const [path, text] of Object.entries(files)) {
    const name = Buffer.from(path);
    const raw = Buffer.from(text);
    const compressed = deflateRawSync(raw);
    // The fields that the local header and the central directory share: version, flags, method, time, date, checksum,
    // both sizes, and the lengths of the name and the extra field.
    const header = Buffer.alloc(26);
    header.writeUInt16LE(VERSION_NEEDED, 0);
    header.writeUInt16LE(UTF8_NAMES_FLAG, 2);
    header.writeUInt16LE(METHOD_DEFLATE, 4);
    header.writeUInt16LE(DOS_DATE, 8);
    header.writeUInt32LE(crc32(raw), 10);
    header.writeUInt32LE(compressed.length, 14);
    header.writeUInt32LE(raw.length, 18);
    header.writeUInt16LE(name.length, 22);
    contents.push(Buffer.from(LOCAL_HEADER_SIGNATURE), header, name, compressed);
    // Only the central directory has these fields. All are zero but the last, which is the offset of the local header.
    const directoryTail = Buffer.alloc(14);
    directoryTail.writeUInt32LE(offset, 10);
    directoryParts.push(Buffer.from(DIRECTORY_ENTRY_START, 'latin1'), header, directoryTail, name);
    offset += LOCAL_HEADER_SIGNATURE.length + header.length + name.length + compressed.length;
  }
  const centralDirectory = Buffer.concat(directoryParts);
  // The end record has the number of files (on this disk, and in all), and the central directory's size and offset.
  const endRecord = Buffer.alloc(22);
  endRecord.write(END_RECORD_SIGNATURE, 'latin1');
  endRecord.writeUInt16LE(Object.keys(files).length, 8);
  endRecord.writeUInt16LE(Object.keys(files).length, 10);
  endRecord.writeUInt32LE(centralDirectory.length, 12);
  endRecord.writeUInt32LE(offset, 16);
  return Buffer.concat([...contents, centralDirectory, endRecord]);
}
