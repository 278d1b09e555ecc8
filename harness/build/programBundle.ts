/**
 * The programs of the package, all in one folder, where they find each other and the files that they read. It lies as deep in
 * the package as their sources do in a checkout, so that paths to files elsewhere are the same.
 */
import { build, type Metafile, type Plugin } from 'esbuild';
import { copyFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { escapeIn, settingsFor } from './compiled.js';
import { bundleProcesses, processEntries } from './processBundle.ts';

const root = fileURLToPath(new URL('../../', import.meta.url));

/** Packages that few commands need, and what the files are called that hold them. */
const seldomNeeded: Readonly<Record<string, string>> = {
  autocannon: 'autocannon',
  '@grpc/grpc-js': 'grpc',
  '@grpc/proto-loader': 'protobuf',
  'sql.js/dist/sql-wasm-inline.js': 'sqlite',
};

/** What sources ask for beside them, by `import.meta.url`. */
const filesBeside = ['harness/runtime/process/monotonic.c', 'harness/bench/self/maelstromNode.mjs'];

/** Fills the folder, which lies in the root of the package or one deeper. Returns what went into each build. */
export async function bundlePrograms(folder: string): Promise<Metafile[]> {
  const common = { ...settingsFor('cjs'), absWorkingDir: root, outdir: folder, metafile: true as const };
  const commands = await build({
    ...common,
    entryPoints: [
      'cli/main',
      'cli/checkMain',
      'engine/workerMain',
      'engine/sim/simMain',
      'engine/sim/programMain',
      'bench/simulated/benchSimMain',
    ].map((name) => `harness/${name}.ts`),
    entryNames: '[name]',
    // Nothing is compiled any more.
    external: ['esbuild', './processBundle.ts'],
    define: { 'import.meta.url': 'ownUrl' },
    banner: { js: "const ownUrl = require('node:url').pathToFileURL(__filename).href;" },
    plugins: [besidePrograms],
  });
  const byName = Object.entries(seldomNeeded).map(([name, file]) => ({ in: name, out: file }));
  const packages = await build({ ...common, entryPoints: byName });
  escapeIn(folder);
  const processes = await bundleProcesses(folder, { entries: processEntries });
  for (const file of filesBeside) copyFileSync(join(root, file), join(folder, basename(file)));
  return [commands.metafile, packages.metafile, processes];
}

const besidePrograms: Plugin = {
  name: 'beside-programs',
  setup(setup) {
    setup.onResolve({ filter: /^[^.]/ }, ({ path }) => {
      const file = seldomNeeded[path];
      return file === undefined ? undefined : { path: `./${file}.cjs`, external: true };
    });
  },
};
