import { inflateRawSync } from 'node:zlib';

/** The files of a ZIP archive. */
export function* filesIn(zip: Buffer): Generator<readonly [name: string, text: string]> {
  for (let at = 0; zip.readUInt32LE(at) === 0x04034b50;) {
    const [packed, name] = [zip.readUInt32LE(at + 18), zip.readUInt16LE(at + 26)];
    const begins = at + 30 + name;
    yield [zip.toString('utf8', at + 30, begins), String(inflateRawSync(zip.subarray(begins, begins + packed)))];
    at = begins + packed;
  }
}
