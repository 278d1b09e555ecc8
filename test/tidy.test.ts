/** Style rules that can be automated: one-way imports, purity, file sizes, registries, no leftovers. */
import assert from 'node:assert/strict';
import { readdirSync, readFileSync } from 'node:fs';
import { dirname, join, normalize } from 'node:path';

const roots = ['nodes', 'harness', 'workloads', 'reports'];

function sources(folder: string): string[] {
  return readdirSync(folder, { recursive: true, encoding: 'utf8' })
    .filter((file) => /\.tsx?$/.test(file))
    .map((file) => join(folder, file))
    .sort();
}

const files = roots.flatMap(sources);
const textOf = (file: string): string => readFileSync(file, 'utf8');

/** What a file imports: paths from the root for own files, bare names for packages. */
function importsOf(file: string): { target: string; typeOnly: boolean }[] {
  const found = textOf(file).matchAll(/^(import|export)(\s+type)?[^;'"]*?from\s+['"]([^'"]+)['"]/gm);
  return [...found].map(([, , type, path = '']) => ({
    target: path.startsWith('.') ? normalize(join(dirname(file), path)) : path,
    typeOnly: type !== undefined,
  }));
}

/** The own files that a file names in `import(…)`. */
function lateImportsOf(file: string): string[] {
  const found = textOf(file).matchAll(/\bimport\(\s*'(\.[^']+)'/g);
  return [...found].map(([, path = '']) => normalize(join(dirname(file), path)));
}

/** The parts that the core does without. Each has one entry file. */
const builtOnTop = modules('grading', 'bench', 'init', 'playground');

/** The lowest layers, which both the reference models and the harness build on. */
const shared = modules('base', 'contract');

/**
 * Each module and what it may import besides itself, lowest layer first. The longest matching path decides. In
 * `harness/` a module may import only modules above it in this table.
 */
const mayImport: Record<string, readonly string[]> = {
  'harness/base': ['seedrandom'],
  'harness/contract': ['harness/base/', 'ajv'],

  'nodes/kernel': shared,
  'nodes/machines': [...shared, 'nodes/kernel', 'node:sqlite'],
  'nodes/log': [...shared, 'nodes/kernel', 'nodes/machines'],
  'nodes/host': [...shared, 'nodes/kernel', 'nodes/index.ts', 'node:', 'ajv', '@grpc/', 'ordeal:'],
  'nodes/index.ts': [...shared, 'nodes/'],

  'harness/text': shared,
  'harness/specs': [...modules('base', 'contract', 'text')],
  'harness/latency': [...modules('base', 'contract', 'text')],
  'harness/latency/file.ts': [...modules('base', 'contract', 'text', 'latency'), 'node:fs'],
  'harness/faults': [...modules('base', 'contract', 'text')],
  'harness/history': [...modules('base', 'contract', 'text', 'specs'), 'node:'],
  'harness/checkers': [...modules('base', 'contract', 'text', 'specs', 'history')],
  'harness/verdict': [...modules('base', 'contract', 'text', 'specs', 'history', 'checkers')],
  'harness/decision': [...modules('base', 'contract', 'verdict')],
  'harness/index.ts': [
    ...modules('base', 'contract', 'text', 'specs', 'history', 'checkers', 'verdict'),
    'harness/check/library.ts',
    'harness/engine/runTest.ts',
    'harness/engine/verify.ts',
    'harness/engine/simulateTest.ts',
    'harness/targets/custom/replicas/defineReplicas.ts',
    'harness/targets/custom/defineTest.ts',
    'harness/targets/database/database.ts',
    'harness/engine/renderReport.ts',
  ],
  'harness/generator': [...modules('base', 'contract', 'text', 'specs'), 'harness/checkers/checker.ts'],
  'harness/client': [...modules('base', 'contract', 'text', 'specs', 'generator')],
  workloads: [...modules('base', 'contract', 'text', 'specs', 'checkers', 'verdict', 'generator')],
  'harness/run': [
    ...modules(
      'base',
      'contract',
      'text',
      'specs',
      'faults',
      'history',
      'checkers',
      'verdict',
      'generator',
      'client',
    ),
  ],
  'harness/results': [
    ...modules(
      'base',
      'contract',
      'text',
      'specs',
      'latency',
      'faults',
      'history',
      'checkers',
      'verdict',
      'generator',
      'client',
      'run',
    ),
    'workloads/index.ts',
  ],
  'harness/store': [...modules('base', 'contract', 'text', 'history'), 'node:'],
  'harness/directed': [
    ...modules(
      'base',
      'contract',
      'text',
      'specs',
      'faults',
      'checkers',
      'verdict',
      'generator',
      'client',
      'run',
    ),
    'workloads/index.ts',
  ],
  'harness/build': ['nodes/', ...modules('base', 'contract', 'text'), 'node:', 'esbuild', 'ajv', 'tsx', 'zx'],
  'harness/wire': [
    'nodes/host/',
    ...modules('base', 'contract', 'text'),
    'node:',
    '@grpc/proto-loader',
    'protobufjs',
  ],
  'harness/simulator': ['nodes/kernel/', ...modules('base', 'contract', 'latency')],
  'harness/runtime': [
    'nodes/host/',
    ...modules('base', 'contract', 'text', 'latency', 'faults', 'run', 'build', 'wire', 'simulator'),
    'node:',
    '@babel/parser',
  ],
  'harness/guests': [
    ...modules('base', 'contract', 'text', 'faults', 'run', 'build', 'wire', 'simulator', 'runtime'),
    'node:',
    '@babel/parser',
    'esbuild',
  ],
  'harness/targets': [
    'nodes/',
    ...modules(
      'base',
      'contract',
      'text',
      'latency',
      'faults',
      'checkers',
      'generator',
      'client',
      'run',
      'results',
      'store',
      'build',
      'runtime',
    ),
    ...modules('specs', 'verdict', 'wire', 'simulator', 'guests'),
    'workloads/',
    'node:',
    'ioredis',
    'jsonc-parser',
    'mysql2',
    'pg',
    'protobufjs',
  ],
  'harness/engine': [
    'nodes/',
    ...modules(
      'base',
      'contract',
      'text',
      'specs',
      'latency',
      'faults',
      'history',
      'checkers',
      'verdict',
      'generator',
    ),
    ...modules('client', 'run', 'results', 'store', 'directed', 'build'),
    ...modules('wire', 'runtime', 'guests', 'targets'),
    'workloads/',
    'reports/',
    'node:',
  ],
  'harness/check': [
    'nodes/index.ts',
    ...modules('base', 'contract', 'text', 'specs', 'history', 'checkers', 'verdict', 'generator'),
    ...modules('client', 'results', 'store', 'directed', 'runtime', 'targets', 'engine'),
    'workloads/index.ts',
    'reports/',
    'node:',
  ],
  'harness/campaign': [
    'nodes/',
    ...modules('base', 'contract', 'text', 'latency', 'faults', 'checkers', 'verdict', 'generator'),
    ...modules('client', 'run', 'results', 'store', 'directed', 'build'),
    ...modules('simulator', 'guests', 'targets', 'engine'),
    'workloads/index.ts',
    'reports/',
    'node:',
  ],
  'harness/init': [
    'nodes/index.ts',
    'workloads/index.ts',
    'reports/story/languages.ts',
    ...modules('base', 'contract', 'text', 'verdict', 'client', 'run', 'results', 'store'),
    ...modules('wire', 'runtime', 'guests', 'targets', 'engine'),
    'node:',
    'yaml',
  ],
  'harness/workerMain.ts': modules('contract', 'runtime', 'targets', 'engine', 'init'),
  reports: [
    ...modules('base', 'contract', 'text', 'specs', 'faults', 'checkers', 'verdict', 'decision'),
    'harness/build/reportScripts.ts',
    'node:crypto',
    'node:zlib',
    'preact',
    'd3-scale',
    'd3-shape',
  ],
  'harness/grading': [
    'nodes/',
    ...modules(
      'base',
      'contract',
      'text',
      'faults',
      'history',
      'checkers',
      'client',
      'run',
      'results',
      'store',
      'directed',
      'build',
    ),
    ...modules('verdict', 'simulator', 'runtime', 'guests', 'targets', 'engine', 'check', 'campaign'),
    'workloads/index.ts',
    'reports/',
    'node:',
    'papaparse',
    'tar',
    'yaml',
    'yauzl',
    'yazl',
  ],
  'harness/bench': [
    'nodes/kernel/model.ts',
    'nodes/index.ts',
    ...modules('base', 'contract', 'text', 'specs', 'latency', 'history', 'checkers', 'verdict', 'decision'),
    ...modules(
      'generator',
      'client',
      'faults',
      'run',
      'results',
      'store',
      'build',
      'simulator',
      'runtime',
      'targets',
      'engine',
      'campaign',
    ),
    'harness/guests/watchdog.ts',
    'reports/bench/',
    'reports/data/format.ts',
    'node:',
    'autocannon',
    'hdr-histogram-js',
  ],
  'harness/playground': [
    'nodes/',
    ...modules(
      'base',
      'contract',
      'text',
      'specs',
      'checkers',
      'verdict',
      'results',
      'simulator',
      'campaign',
    ),
    'harness/targets/modelOptions.ts',
    'workloads/index.ts',
    'reports/',
    'preact',
  ],
  'harness/playground/page.ts': [...modules('contract', 'build', 'playground'), 'reports/', 'node:fs'],
  'harness/selfbench': [
    'nodes/kernel/model.ts',
    'nodes/index.ts',
    ...modules('base', 'contract', 'text', 'specs', 'history', 'checkers', 'verdict', 'generator'),
    ...modules('run', 'store', 'build', 'runtime', 'targets', 'engine', 'check', 'campaign', 'bench'),
    'reports/data/format.ts',
    'node:',
    'autocannon',
  ],
  'harness/cli': ['nodes/', 'harness/', 'workloads/', 'reports/', 'node:', 'commander'],
};

function modules(...names: readonly string[]): readonly string[] {
  return names.map((name) => `harness/${name}/`);
}

/** What any model may import besides itself. */
const forModels = [...shared, 'nodes/kernel', 'nodes/machines', 'nodes/log'];

function ruleFor(file: string): readonly string[] {
  const folder = Object.keys(mayImport)
    .filter((prefix) => file === prefix || file.startsWith(`${prefix}/`))
    .sort((a, b) => b.length - a.length)[0];
  const [model] = /^nodes\/[\w-]+\//.exec(file) ?? [];
  if (folder === undefined && model !== undefined) return [model, ...forModels];
  assert(folder !== undefined, `${file} is in no folder that this test knows`);
  return [folder, ...(mayImport[folder] ?? [])];
}

/**
 * The files that are in an import cycle, or on a path between two cycles: those left after repeatedly removing the
 * rest.
 */
function cyclesOf(imports: ReadonlyMap<string, readonly string[]>): readonly string[] {
  let left = [...imports.keys()];
  for (let before = Infinity; left.length < before;) {
    before = left.length;
    const among = new Set(left);
    const imported = new Set(left.flatMap((file) => imports.get(file) ?? []));
    left = left.filter(
      (file) => imported.has(file) && imports.get(file)?.some((target) => among.has(target)),
    );
  }
  return left;
}

/** The code that may use files, sockets, processes and clocks. */
const doesIo =
  /^(nodes\/host|harness\/(wire|runtime\/[^/]+|guests|targets|engine|check|campaign(?!\/(?:trials|session))|init|store|bench|selfbench|playground\/browser|build|cli))\/|^harness\/(workerMain|runtime\/(platform|temporaryFolder)|client\/timers|latency\/file|playground\/page|history\/historyWriter)\.ts$|^harness\/grading\/(gradeSubmission|submissions\/(contentHash|missingPackages)|toolchain\/(identify|toolchain)|trials\/runTrial|trials\/explanations|simulation\/\w+)\.ts$/;
const pure = files.filter((file) => !doesIo.test(file));

/** The files that read what earlier releases stored, by format. */
const readers = [
  // Run folders and their histories.
  'harness/store/upgrade.ts',
  'harness/store/recorded.ts',
  'harness/check/earlierRefusals.ts',
  'harness/contract/faultEvent.ts',
  'harness/contract/operationError.ts',
  // Stored sentences.
  'harness/contract/messages/stored.ts',
  'harness/contract/messages/areas/retired.ts',
  // Scenarios and shards.
  'harness/campaign/stored/upgradeScenario.ts',
  'harness/campaign/stored/version1Draws.ts',
  'harness/campaign/stored/shardTrial.ts',
  // Gradebooks, benchmarks and manifests.
  'harness/grading/exports/upgrade.ts',
  'harness/bench/upgrade.ts',
  'harness/targets/submission/earlierHandouts.ts',
];

/** The releases and revisions in these files are those of etcd, Jepsen, DBCop and programming languages. */
const aboutOtherSoftware =
  /^harness\/(history\/|specs\/|verdict\/minimalSources|targets\/database\/|grading\/toolchain\/|init\/replay\/shapes|cli\/listEs)/;

describe('the tree is tidy', () => {
  it('imports point one way', () => {
    const wrong = files.flatMap((file) => {
      const allowed = ruleFor(file);
      return importsOf(file)
        .filter(({ target }) => !allowed.some((prefix) => target.startsWith(prefix)))
        .map(({ target }) => `${file} imports ${target}`);
    });
    assert.deepEqual(wrong, []);
  });

  for (const part of builtOnTop)
    it(`other source enters ${part} only through its index.ts`, () => {
      const wrong = files
        .filter((file) => !file.startsWith(part))
        .flatMap((file) =>
          [...importsOf(file).map(({ target }) => target), ...lateImportsOf(file)]
            .filter((target) => target.startsWith(part) && target !== `${part}index.ts`)
            .map((target) => `${file} imports ${target}`),
        );
      assert.deepEqual(wrong, []);
    });

  it('there are no import cycles', () => {
    assert.deepEqual(
      cyclesOf(new Map(files.map((file) => [file, importsOf(file).map(({ target }) => target)]))),
      [],
    );
  });

  it('pure code uses no clock, randomness or I/O', () => {
    // The SQL machine loads SQLite on first use, and keeps its databases in memory.
    const impure =
      /\b(Date\.now|new Date\(\)|Math\.random|random(?:Int|Bytes|UUID|Fill)|getRandomValues|performance\.now|setTimeout|setInterval|setImmediate|(?<!(?:this|events)\.)\bprocess\.(?!getBuiltinModule\('node:sqlite'\)))/;
    const wrong = pure.flatMap((file) =>
      textOf(file)
        .split('\n')
        .flatMap((line, at) =>
          impure.test(line.replace(/\/\/.*|\/\*\*.*\*\/|^\s*\*.*/, ''))
            ? [`${file}:${at + 1}: ${line.trim()}`]
            : [],
        ),
    );
    assert.deepEqual(wrong, []);
  });

  it('files are short, and start with a comment', () => {
    const long = files.filter((file) => textOf(file).split('\n').length > 500);
    const undocumented = files.filter((file) => !/^(\/\*\*|\/\/|#!)/.test(textOf(file)));
    assert.deepEqual({ long, silent: undocumented }, { long: [], silent: [] });
  });

  it('only readers mention a revision or an earlier release', () => {
    const mention =
      /\b(earlier|older|previous)[\s*/]+(releases?|gradebooks? (have|had))\b|\bolder (results|gradebooks?|files?|journals?|profiles?)\b|\b(in|of|from|until|before|since|release) [01]\.[012]\.0\b|\b(files|journals?) (that predates?|from before|from when)|legacy(Hash| hash| default)|isLegacy|\brevisions?\b/i;
    const mentioning = files.filter((file) => !aboutOtherSoftware.test(file) && mention.test(textOf(file)));
    assert.deepEqual(
      mentioning.filter((file) => !readers.includes(file)),
      [],
    );
  });

  it('there are no leftover markers, and no vague file names', () => {
    const leftovers = /\b(TODO|FIXME|XXX|HACK)\b|@ts-ignore|@ts-expect-error|(es|ox)lint-disable|\.only\(/;
    const left = files.filter((file) => leftovers.test(textOf(file)));
    const vague = files.filter((file) => /(^|\/)(utils?|helpers?|misc|common)\.[a-z]+$/i.test(file));
    assert.deepEqual({ left, vague }, { left: [], vague: [] });
  });

  it('every file in the folder of a registry is registered', () => {
    const plain = new Set(['index.ts', 'fault.ts', 'checker.ts', 'spec.ts', 'generator.ts']);
    const unregistered = ['harness/faults', 'harness/specs', 'workloads'].flatMap((folder) => {
      const reached = new Set<string>();
      const visit = (file: string): void => {
        if (reached.has(file)) return;
        reached.add(file);
        for (const { target } of importsOf(file)) if (target.startsWith(`${folder}/`)) visit(target);
      };
      visit(`${folder}/index.ts`);
      // The faults module also contains the code that injects them.
      const isOne = (file: string): boolean => folder !== 'harness/faults' || / Fault = /.test(textOf(file));
      return sources(folder).filter(
        (file) => !reached.has(file) && !plain.has(file.slice(folder.length + 1)) && isOne(file),
      );
    });
    assert.deepEqual(unregistered, []);
  });
});
