import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { afterEach, describe, expect, test, vi } from 'vitest';
import { assertNodeVersion, installMissing, LaunchError, missingPackages } from '#cli/setup/install.js';
import { addFiles, tempFolder } from '../../support/temp-folder.ts';

const MANIFEST = JSON.stringify({ engines: { node: '>=26' } });

afterEach(() => {
  vi.unstubAllEnvs();
  vi.restoreAllMocks();
});

describe('which packages are missing', () => {
  const wanted = {
    '': { version: '1.0.0' },
    'node_modules/ws': { version: '8.0.0', integrity: 'sha512-a' },
    'node_modules/vitest': { version: '4.0.0', integrity: 'sha512-b', dev: true },
    'node_modules/fsevents': { version: '2.0.0', integrity: 'sha512-c', optional: true },
  };
  const whole = {
    'node_modules/ws': { version: '8.0.0', integrity: 'sha512-a' },
    'node_modules/vitest': { version: '4.0.0', integrity: 'sha512-b', dev: true },
  };

  test('none, when all are there but one that is for another system', () => {
    expect(missingPackages(wanted, whole, 'all')).toEqual([]);
  });

  test('another version and other contents are as good as absent', () => {
    const older = { ...whole, 'node_modules/ws': { version: '7.0.0', integrity: 'sha512-a' } };
    const forged = { ...whole, 'node_modules/ws': { version: '8.0.0', integrity: 'sha512-x' } };
    expect(missingPackages(wanted, older, 'all')).toEqual(['node_modules/ws']);
    expect(missingPackages(wanted, forged, 'all')).toEqual(['node_modules/ws']);
  });

  test('everything, in a fresh clone', () => {
    expect(missingPackages(wanted, {}, 'all')).toHaveLength(2);
  });

  test('the product lacks nothing that only tests need', () => {
    expect(missingPackages(wanted, {}, 'product')).toEqual(['node_modules/ws']);
  });
});

describe('installing', () => {
  const lock = (packages: object) => JSON.stringify({ packages });
  const ws = { 'node_modules/ws': { version: '8.0.0', integrity: 'sha512-a' } };

  /** A tree whose npm records its arguments, prints `says`, and exits with this code. */
  function treeWithNpm(exitCode: number, says = ''): string {
    const root = tempFolder({
      'package.json': MANIFEST,
      'package-lock.json': lock(ws),
      'npm.js': `require('fs').writeFileSync('asked', process.argv.slice(2).join(' '));
                 process.stderr.write(${JSON.stringify(says)}); process.exitCode = ${exitCode};`,
    });
    vi.stubEnv('npm_execpath', join(root, 'npm.js'));
    vi.spyOn(console, 'log').mockImplementation(() => {});
    return root;
  }

  test('says in one line that it installs, and asks npm for what is locked', () => {
    const root = treeWithNpm(0);
    installMissing(root, 'all');
    expect(readFileSync(join(root, 'asked'), 'utf8')).toMatch(/^ci --include=dev /);
    expect(console.log).toHaveBeenCalledExactlyOnceWith('Installing all packages (npm ci) …');
  });

  test('a teacher’s first start installs no tools', () => {
    const root = treeWithNpm(0);
    installMissing(root, 'product');
    expect(readFileSync(join(root, 'asked'), 'utf8')).toMatch(/^ci --omit=dev /);
  });

  test('a developer who starts the server keeps their tools', () => {
    const root = treeWithNpm(0);
    addFiles(root, {
      'node_modules/.package-lock.json': lock({ 'node_modules/vitest': { version: '4.0.0', dev: true } }),
    });
    installMissing(root, 'product');
    expect(readFileSync(join(root, 'asked'), 'utf8')).toMatch(/^ci --include=dev /);
  });

  test('asks nobody for anything when nothing is missing', () => {
    const root = treeWithNpm(0);
    addFiles(root, { 'node_modules/.package-lock.json': lock(ws) });
    installMissing(root, 'all');
    expect(existsSync(join(root, 'asked'))).toBe(false);
    expect(console.log).not.toHaveBeenCalled();
  });

  test('tells a failure as a sentence, and what npm said', () => {
    const root = treeWithNpm(1, 'npm error code ENOTFOUND');
    expect(() => installMissing(root, 'all')).toThrow(
      /Connect this computer to the internet once[^]*npm error code ENOTFOUND/,
    );
  });
});

test('an older Node is told which one is needed', () => {
  expect(() => assertNodeVersion('26.0.0', '>=26')).not.toThrow();
  expect(() => assertNodeVersion('27.1.0', '>=26')).not.toThrow();
  for (const older of ['8.17.0', '24.11.1'])
    expect(() => assertNodeVersion(older, '>=26')).toThrow(
      new LaunchError(`Netsplit needs Node 26 or newer; this is Node ${older}. Get it from https://nodejs.org.`),
    );
});

test('package-lock.json names every package for every system, or npm ci refuses it', () => {
  interface Locked {
    readonly dependencies?: Record<string, string>;
    readonly optionalDependencies?: Record<string, string>;
  }
  const file = fileURLToPath(new URL('../../../package-lock.json', import.meta.url));
  const { packages } = JSON.parse(readFileSync(file, 'utf8')) as {
    packages: Record<string, Locked>;
  };
  /** Searches as Node does: next to the package, then in every folder above. */
  const isLocked = (from: string, name: string): boolean => {
    if (`${from}/node_modules/${name}`.replace(/^\//, '') in packages) return true;
    return from !== '' && isLocked(from.slice(0, Math.max(0, from.lastIndexOf('/node_modules/'))), name);
  };

  const absent = Object.entries(packages).flatMap(([from, { dependencies, optionalDependencies }]) =>
    Object.keys({ ...dependencies, ...optionalDependencies })
      .filter((name) => !isLocked(from, name))
      .map((name) => `${name}, for ${from}`),
  );

  expect(absent).toEqual([]);
});
