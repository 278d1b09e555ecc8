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

/**
 * Each module and what it may import besides itself, lowest layer first. The longest matching path decides. In
 * `harness/` a module may import only modules above it in this table.
 */
const mayImport: Record<string, readonly string[]> = {
  'nodes/kernel': ['seedrandom'],
  'nodes/machines': ['nodes/kernel', 'sql.js'],
  'nodes/log': ['nodes/kernel', 'nodes/machines'],
  'nodes/host': ['nodes/kernel', 'nodes/index.ts', 'node:', 'ajv', '@grpc/', 'ordeal:'],
  'nodes/index.ts': ['nodes/'],

  'harness/contract': ['nodes/kernel', 'ajv'],
  'harness/specs': ['nodes/kernel', 'harness/contract'],
  'harness/latency': ['nodes/kernel', 'harness/contract'],
  'harness/faults': ['nodes/kernel', 'harness/contract'],
  'harness/history': ['nodes/kernel', ...modules('contract', 'specs'), 'node:'],
  'harness/checkers': ['nodes/kernel', ...modules('contract', 'specs', 'history')],
  'harness/verdict': ['nodes/kernel', ...modules('contract', 'specs', 'history', 'checkers')],
  'harness/index.ts': [
    'nodes/kernel',
    ...modules('contract', 'specs', 'history', 'checkers', 'verdict'),
    'harness/engine/check/library.ts',
    'harness/engine/runTest.ts',
    'harness/engine/verify.ts',
    'harness/targets/custom/defineTest.ts',
    'harness/targets/database/database.ts',
    'harness/engine/renderReport.ts',
  ],
  'harness/generator': ['nodes/kernel', ...modules('contract', 'specs'), 'harness/checkers/checker.ts'],
  'harness/client': ['nodes/kernel', ...modules('contract', 'specs', 'generator')],
  workloads: ['nodes/kernel', ...modules('contract', 'specs', 'checkers', 'verdict', 'generator')],
  'harness/run': [
    'nodes/kernel',
    ...modules('contract', 'specs', 'faults', 'history', 'checkers', 'verdict', 'generator', 'client'),
    'node:',
  ],
  'harness/directed': [
    'nodes/kernel',
    ...modules('contract', 'specs', 'faults', 'checkers', 'verdict', 'generator', 'client', 'run'),
    'workloads/index.ts',
  ],
  'harness/build': ['nodes/', 'harness/contract', 'node:', 'esbuild', 'ajv', 'tsx', 'zx'],
  'harness/runtime': [
    'nodes/',
    ...modules('contract', 'latency', 'faults', 'checkers', 'generator', 'client', 'run', 'build'),
    'node:',
    '@grpc/proto-loader',
    'esbuild',
    'protobufjs',
  ],
  'harness/targets': [
    'nodes/',
    ...modules('contract', 'latency', 'faults', 'checkers', 'generator', 'client', 'run', 'build', 'runtime'),
    ...modules('specs', 'verdict'),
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
    ...modules('contract', 'specs', 'latency', 'faults', 'history', 'checkers', 'verdict', 'generator'),
    ...modules('client', 'run', 'directed', 'build', 'runtime', 'targets'),
    'workloads/',
    'reports/',
    'node:',
  ],
  reports: [
    'nodes/kernel',
    ...modules('contract', 'specs', 'faults', 'checkers', 'verdict'),
    'node:crypto',
    'node:zlib',
    'preact',
    'd3-scale',
    'd3-shape',
  ],
  'harness/grading': [
    'nodes/',
    ...modules('contract', 'faults', 'history', 'checkers', 'client', 'run', 'directed', 'build'),
    ...modules('verdict', 'runtime', 'targets', 'engine'),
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
    'nodes/kernel',
    'nodes/index.ts',
    ...modules('contract', 'specs', 'latency', 'history', 'checkers', 'verdict'),
    ...modules('generator', 'client', 'faults', 'run', 'build', 'runtime', 'targets', 'engine'),
    'reports/data/format.ts',
    'node:',
    'autocannon',
    'hdr-histogram-js',
  ],
  'harness/cli': ['nodes/', 'harness/', 'workloads/', 'reports/', 'node:', 'commander'],
};

function modules(...names: readonly string[]): readonly string[] {
  return names.map((name) => `harness/${name}/`);
}

/** What any model may import besides itself. */
const forModels = ['nodes/kernel', 'nodes/machines', 'nodes/log'];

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
  /^(nodes\/host|harness\/(runtime\/(?!sim)[^/]+|targets|engine|bench|build|cli))\/|^harness\/(runtime\/platform|client\/userClient|history\/historyWriter|run\/(runFolder|makeFolder))\.ts$|^harness\/grading\/(gradeSubmission|submissions\/contentHash|trials\/runTrial|calibration\/simulateTrial)\.ts$/;
const pure = files.filter((file) => !doesIo.test(file));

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

  it('there are no import cycles', () => {
    assert.deepEqual(
      cyclesOf(new Map(files.map((file) => [file, importsOf(file).map(({ target }) => target)]))),
      [],
    );
  });

  it('pure code uses no clock, randomness or I/O', () => {
    const impure =
      /\b(Date\.now|new Date\(\)|Math\.random|random(?:Int|Bytes|UUID|Fill)|getRandomValues|performance\.now|setTimeout|setInterval|setImmediate|(?<!(?:this|events)\.)\bprocess\.)/;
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
    const long = files.filter((file) => textOf(file).split('\n').length > 350);
    const undocumented = files.filter((file) => !/^(\/\*\*|\/\/|#!)/.test(textOf(file)));
    assert.deepEqual({ long, silent: undocumented }, { long: [], silent: [] });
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

  it('every file is imported or is an entry point', () => {
    const entries =
      /harness\/cli\/main\.ts|nodes\/host\/main\.ts|supervisor.*\.ts|worker.*\.ts|Main\.ts$|\.d\.ts$/;
    const lazily = (file: string): string[] =>
      [...textOf(file).matchAll(/\bimport\('([^']+)'\)/g)].map(([, path = '']) =>
        normalize(join(dirname(file), path)),
      );
    const reached = new Set(
      files.flatMap((file) => [...importsOf(file).map(({ target }) => target), ...lazily(file)]),
    );
    const tests = sources('test').map(textOf).join('\n');
    const dead = files.filter(
      (file) =>
        !reached.has(file) && !entries.test(file) && !tests.includes(file.split('/').slice(-1)[0] ?? file),
    );
    assert.deepEqual(dead, []);
  });
});
