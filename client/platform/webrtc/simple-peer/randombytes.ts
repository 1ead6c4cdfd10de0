// simple-peer calls what `require` returns, and only ever turns the bytes into hexadecimal text.
export { randomHex as 'module.exports' } from '../../random.ts';
