// Replaces the package `randombytes` in the build, to keep it small. simple-peer calls what `require` returns, and only
// ever turns the bytes into hexadecimal text, so that text is returned in their place.
export { randomHex as 'module.exports' } from '../../random.ts';
