/**
 * `npm ci --omit=dev` in a checkout installs everything that the commands need, and nothing that only tests need. The
 * package itself needs none of it.
 */
import assert from 'node:assert/strict';
import { readdirSync, readFileSync } from 'node:fs';
import { isBuiltin } from 'node:module';
import { join } from 'node:path';
import { parse } from 'yaml';

interface Manifest {
  readonly workspaces?: readonly string[];
  readonly allowScripts?: Readonly<Record<string, boolean>>;
  readonly dependencies?: Readonly<Record<string, string>>;
  readonly optionalDependencies?: Readonly<Record<string, string>>;
  readonly devDependencies?: Readonly<Record<string, string>>;
}
const manifestIn = (file: string): Manifest => JSON.parse(readFileSync(file, 'utf8')) as Manifest;
const { devDependencies, optionalDependencies, dependencies: ofPackage } = manifestIn('package.json');
const { dependencies = {} } = manifestIn('harness/package.json');
const lock = JSON.parse(readFileSync('package-lock.json', 'utf8')) as {
  readonly packages: Readonly<Record<string, Manifest & { readonly dev?: true }>>;
};

/** These build the package, which requires a clone with the development dependencies. */
const buildScripts = ['build/packageMain.ts', 'build/shell.ts', 'build/loader.js'];

/** The packages that the files in these folders import at run time. */
function packagesOf(folders: readonly string[]): ReadonlySet<string> {
  const files = folders.flatMap((folder) =>
    readdirSync(folder, { recursive: true, encoding: 'utf8' })
      .filter((file) => /\.(c?js|tsx?)$/.test(file) && !buildScripts.some((name) => file.endsWith(name)))
      .map((file) => join(folder, file)),
  );
  const staticImport = /^(?:import|export)(?!\s+type)[^;'"]*?from\s+['"]([^'"]+)['"]/gm;
  // A message that quotes a program's import has a placeholder.
  const dynamicImport = /\bimport\(\s*'([^'$]+)'\s*\)/g;
  const named = files
    .map((file) => readFileSync(file, 'utf8'))
    .flatMap((text) => [...text.matchAll(staticImport), ...text.matchAll(dynamicImport)]);
  const packages = named
    .map(([, name = '']) => name)
    .filter((name) => !name.startsWith('.') && !isBuiltin(name) && !name.startsWith('ordeal:'))
    .map((name) => name.split('/', name.startsWith('@') ? 2 : 1).join('/'));
  // Compiled TSX imports it, although no source file does.
  if (files.some((file) => file.endsWith('.tsx'))) packages.push('preact');
  return new Set(packages);
}

describe('the dependencies', () => {
  it('of a checkout are exactly the packages that the commands import', () => {
    const needed = packagesOf(['harness', 'nodes', 'workloads', 'reports']);
    needed.forEach((name) => assert(name in dependencies, `${name} is not a dependency`));
    for (const name of Object.keys(dependencies))
      assert(needed.has(name), `nothing that runs imports ${name}`);
  });

  it('under pnpm have the same workspaces and the same disabled install scripts', () => {
    const { workspaces, allowScripts = {} } = manifestIn('package.json');
    assert.deepEqual(parse(readFileSync('pnpm-workspace.yaml', 'utf8')), {
      packages: workspaces,
      ignoredBuiltDependencies: Object.keys(allowScripts),
      nodeLinker: 'hoisted',
    });
  });

  it('of the package only load TypeScript, and are optional so that it installs offline', () => {
    assert.equal(ofPackage, undefined);
    assert.deepEqual(optionalDependencies, { esbuild: dependencies['esbuild'], tsx: dependencies['tsx'] });
  });

  it('match the lock file', () => {
    assert.deepEqual(lock.packages['']?.devDependencies, devDependencies);
    assert.deepEqual(lock.packages['harness']?.dependencies, dependencies);
    for (const name of Object.keys(dependencies))
      assert.equal(lock.packages[`node_modules/${name}`]?.dev, undefined, name);
  });
});
