/**
 * Builds `dist`. `npm run build` builds the library as a standalone package. With the argument `programs`, which `npm
 * pack` passes, it also compiles the programs of the full package. The library has no dependencies, and the full
 * package depends only on what it needs to load users' TypeScript.
 */
import { build, type Metafile } from 'esbuild';
import { join, relative, resolve } from 'node:path';
import { cd, fs } from 'zx';
import { embedReportScripts } from './browserBundle.js';
import { settingsFor } from './compiled.js';
import { projectRoot } from './cache.js';
import { sourceHash, sourceHashFile } from './identity.ts';
import { licenseNotices } from './licenses.ts';
import { bundlePrograms } from './programBundle.ts';
import { $ } from './shell.ts';

cd(projectRoot);
await fs.emptyDir('dist');
const isFullPackage = process.argv.includes('programs');
const [library, programs] = await Promise.all([
  bundleLibrary(),
  isFullPackage ? bundlePrograms(`${projectRoot}dist/programs`) : [],
  emitTypes(),
  writeLibraryMetadata(),
]);
await fs.writeFile('dist/LICENSES.txt', licenseNotices(projectRoot, [...library, ...programs]));
if (isFullPackage) await fs.writeFile(sourceHashFile, sourceHash(projectRoot));

/** One file of plain JavaScript for each module format. */
async function bundleLibrary(): Promise<Metafile[]> {
  const formats = [
    { format: 'esm', outfile: 'dist/index.js', url: 'import.meta.url' },
    { format: 'cjs', outfile: 'dist/index.cjs', url: "require('node:url').pathToFileURL(__filename)" },
  ] as const;
  const builds = formats.map(({ format, outfile, url }) =>
    build({
      ...settingsFor(format),
      ...{ absWorkingDir: projectRoot, entryPoints: ['harness/index.ts'], outfile, outExtension: {} },
      // Sources expect the package root two folders up, as it is from dist/programs. The getter keeps `check` working
      // for users who bundle the library into a format without `import.meta`.
      define: { 'import.meta.url': 'ownPlace.url' },
      banner: {
        js: `'use strict'; const ownPlace = { get url() { return new URL('programs/', ${url}); } };`,
      },
      metafile: true,
      plugins: [embedReportScripts],
    }),
  );
  return (await Promise.all(builds)).map(({ metafile }) => metafile);
}

async function emitTypes(): Promise<void> {
  const tsc = [process.execPath, 'node_modules/typescript/bin/tsc'];
  const emitted = resolve('dist/declarations');
  await $`${tsc} --project tsconfig.library.json >&2`;
  // The public types refer to fewer than a tenth of the modules. The rest would only make installing slower.
  const entry = join(emitted, 'harness/index.d.ts');
  const listed = await $`${tsc} --ignoreConfig --listFilesOnly --module nodenext ${entry}`.lines();
  const paths = listed.map((file) => relative(emitted, file)).filter((path) => !path.startsWith('..'));
  // TypeScript takes the module format from the nearest package.json, so CommonJS needs its own copy of the types.
  for (const folder of ['dist/types', 'dist/types/commonjs'])
    for (const path of paths) await fs.copy(join(emitted, path), join(folder, path));
  await fs.remove(emitted);
  await fs.outputJson('dist/types/commonjs/package.json', { type: 'commonjs' });
}

/** Writes the manifest, license and README of the library package. */
async function writeLibraryMetadata(): Promise<void> {
  const text = (await fs.readFile('package.json', 'utf8')).replaceAll('"./dist/', '"./');
  const manifest = JSON.parse(text) as Readonly<Record<string, unknown>>;
  const fields = ['name', 'version', 'description', 'license', 'type', 'engines', 'main', 'types', 'exports'];
  const entries = fields.map((field) => [field, manifest[field]]);
  await fs.outputJson('dist/package.json', Object.fromEntries(entries), { spaces: 2 });
  await fs.copy('LICENSE', 'dist/LICENSE');
  // The pages that the manual links to are not in this package.
  const page = await fs.readFile('harness/docs/checking.md', 'utf8');
  const section = page.slice(page.indexOf('## Using Ordeal as a library'), page.indexOf('\n## Limits'));
  const manual = section.replaceAll(/^#/gm, '');
  await fs.writeFile('dist/README.md', manual.replaceAll(/\[([^\]]+)\]\([^)]+\)/g, '$1'));
}
