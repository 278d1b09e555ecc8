/**
 * Bundles the package's programs into one folder, together with the files that they read. The folder is at the same
 * depth in the package as the sources are in a checkout, so relative paths to other files work in both.
 */
import { build, type Metafile, type Plugin } from 'esbuild';
import { copyFileSync, readdirSync } from 'node:fs';
import { basename, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { embedReportScripts } from './browserBundle.js';
import { escapeNonAscii, settingsFor } from './compiled.js';
import { bundlePlayground } from './playgroundBundle.ts';
import { bundleProcesses, processEntries } from './processBundle.ts';

const root = fileURLToPath(new URL('../../', import.meta.url));

/** Packages that few commands need, and the names of their separate bundles. */
const lazyPackages: Readonly<Record<string, string>> = {
  autocannon: 'autocannon',
  '@grpc/grpc-js': 'grpc',
  '@grpc/proto-loader': 'protobuf',
};

/** Files that the sources locate through `import.meta.url`. */
const assets = [
  'harness/runtime/process/monotonic.c',
  'harness/runtime/hosts/host.bash',
  'harness/selfbench/maelstromNode.mjs',
  ...readdirSync(join(root, 'harness/runtime/power'))
    .filter((name) => /\.[ch]$/.test(name))
    .map((name) => `harness/runtime/power/${name}`),
];

/** Fills `folder`, which must be in the package root or one level deeper. Returns each build's metafile. */
export async function bundlePrograms(folder: string): Promise<Metafile[]> {
  const common = { ...settingsFor('cjs'), absWorkingDir: root, outdir: folder, metafile: true as const };
  const commands = await build({
    ...common,
    entryPoints: [
      'cli/main',
      'cli/checkMain',
      'workerMain',
      'targets/custom/replicas/replicaMain',
      'targets/database/simulatedDatabases',
      'campaign/simMain',
      'campaign/programMain',
      'guests/isolated/hostMain',
      'guests/isolated/wardenMain',
      'check/watchMain',
      'grading/simulation/gradeSimMain',
      'bench/simulated/benchSimMain',
      'selfbench/firstFailure/searchMain',
    ].map((name) => `harness/${name}.ts`),
    entryNames: '[name]',
    // The package never compiles at run time.
    external: ['esbuild', './processBundle.ts', './playgroundBundle.ts'],
    define: { 'import.meta.url': 'ownUrl' },
    banner: { js: "const ownUrl = require('node:url').pathToFileURL(__filename).href;" },
    plugins: [embedReportScripts, lazyPackagesPlugin],
  });
  const byName = Object.entries(lazyPackages).map(([name, file]) => ({ in: name, out: file }));
  const packages = await build({ ...common, entryPoints: byName });
  escapeNonAscii(folder);
  const processes = await bundleProcesses(folder, { entries: processEntries });
  for (const file of assets) copyFileSync(join(root, file), join(folder, basename(file)));
  return [commands.metafile, packages.metafile, processes, await bundlePlayground(folder)];
}

const lazyPackagesPlugin: Plugin = {
  name: 'beside-programs',
  setup(setup) {
    setup.onResolve({ filter: /^[^.]/ }, ({ path }) => {
      const file = lazyPackages[path];
      return file === undefined ? undefined : { path: `./${file}.cjs`, external: true };
    });
  },
};
