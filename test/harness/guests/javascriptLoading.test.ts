/** A program that plain `node` starts is loaded as Node loads it. */
import assert from 'node:assert/strict';
import { existsSync, mkdirSync, mkdtempSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { isPlainNode } from '../../../harness/guests/javascript/command.ts';
import { temporaryFolder } from '../../e2e/folder.ts';
import { printedByNode, printedInSimulator, simulated } from './javascriptRuns.ts';

/** The first file is the script. */
type Files = Readonly<Record<string, string>>;

const effect = `console.log('loaded'); export const name: string = 'effect'; export type Kind = 1;`;
const compiled = `exports.__esModule = true; exports.default = 'inner';`;

const starting: Readonly<Record<string, Files>> = {
  'an import whose names are unused': {
    'main.ts': `import { name } from './effect.ts';`,
    'effect.ts': effect,
  },
  'an import of types': {
    'main.ts': `import type { Kind } from './effect.ts'; console.log('alone');`,
    'effect.ts': effect,
  },
  'a tsconfig.json': {
    'main.ts': `class Item { key: string; } console.log(Object.keys(new Item())); undeclared = 1;`,
    'tsconfig.json': '{ "compilerOptions": { "strict": true, "useDefineForClassFields": false } }',
  },
  'JavaScript beside its source': {
    'main.js': `require('./both');`,
    'both.js': `console.log('js');`,
    'both.ts': `console.log('ts');`,
  },
  'the default export of CommonJS': {
    'main.js': `import all from './compiled.cjs'; console.log(all);`,
    'compiled.cjs': compiled,
  },
  "a package's entry for bundlers": {
    'main.mjs': `import 'dual';`,
    'node_modules/dual/package.json': '{ "exports": { "module": "./bundled.js", "default": "./node.js" } }',
    'node_modules/dual/bundled.js': `console.log('bundled');`,
    'node_modules/dual/node.js': `console.log('node');`,
  },
  'the variables of CommonJS in a module': {
    'main.js': `console.log(typeof require, typeof __dirname, typeof module, (function () { return this; })());`,
    'package.json': '{ "type": "module" }',
  },
  'an import of JSON': {
    'main.ts': `import peers from './peers.json' with { type: 'json' }; console.log(peers);`,
    'peers.json': '[2, 3]',
  },
  'a `require` that a module has made global': {
    'main.mjs': `import './shim.mjs'; console.log(typeof require('node:fs').open);`,
    'shim.mjs': `import { createRequire } from 'node:module'; globalThis.require = createRequire(import.meta.url);`,
  },
  'a shebang': { main: `#!/usr/bin/env node\nconsole.log(typeof require, 'import');` },
};

/** With what both must complain of. */
const failing: readonly (readonly [RegExp, Files])[] = [
  [/enum is not supported/, { 'main.ts': `enum Role { Leader }` }],
  [/parameter property/, { 'main.ts': `class Item { constructor(private key: string) {} }` }],
  [/Cannot find module/, { 'main.ts': `import './effect';`, 'effect.ts': effect }],
  [/Cannot find module/, { 'main.ts': `import './effect.js';`, 'effect.ts': effect }],
  [/Directory import/, { 'main.mjs': `import './lib';`, 'lib/index.js': '' }],
  [/RequestListener/, { 'main.ts': `import { RequestListener } from 'node:http';` }],
  [/Kind/, { 'main.ts': `import { Kind } from './effect.ts';`, 'effect.ts': effect }],
  [/import attribute/, { 'main.mjs': `import peers from './peers.json';`, 'peers.json': '[]' }],
  [/outside a module/, { 'main.js': `import 'node:fs';`, 'package.json': '{ "type": "commonjs" }' }],
  [/require\$? is not defined/, { 'main.mjs': `require('node:fs');` }],
  [/__dirname is not defined/, { 'main.js': `import 'node:fs'; console.log(__dirname);` }],
];

describe('a program that plain node starts', () => {
  const folder = temporaryFolder();

  function written(files: Files): string {
    const root = mkdtempSync(join(folder(), 'program-'));
    for (const [name, text] of Object.entries(files)) {
      mkdirSync(dirname(join(root, name)), { recursive: true });
      writeFileSync(join(root, name), text);
    }
    return join(root, Object.keys(files)[0]!);
  }

  for (const [name, files] of Object.entries(starting))
    it(`prints what Node prints, with ${name}`, async () => {
      const script = written(files);
      assert.equal(await printedInSimulator(script), await printedByNode(script));
    });

  for (const [complaint, files] of failing)
    it(`fails to start as in Node: ${Object.values(files)[0]}`, async () => {
      const script = written(files);
      await assert.rejects(printedByNode(script), complaint);
      assert.match(await simulated([script]).then(({ failure = '' }) => failure, String), complaint);
    });

  it('runs none of its code while Node links it', async () => {
    const writing = `try { require('node:fs').writeFileSync(__dirname + '/ran', ''); } catch {}`;
    const script = written({ 'main.mjs': `import './writing.cjs';`, 'writing.cjs': writing });
    await printedInSimulator(script);
    assert(!existsSync(join(dirname(script), 'ran')));
  });

  it('is told the line that Node refuses', async () => {
    await assert.rejects(simulated([written({ 'main.ts': `\n\nenum Role {}` })]), /\n {2}main\.ts:3: /);
  });

  for (const source of [
    `import('./effect')`,
    `require('./effect.js')`,
    `import('./broken.mjs')`,
    `import('./peers.json')`,
  ])
    it(`is rejected if Node would refuse it only later: ${source}`, async () => {
      const files = {
        'main.cjs': source,
        'effect.ts': effect,
        'peers.json': '[]',
        'broken.mjs': `import { no } from 'node:fs';`,
      };
      await assert.rejects(simulated([written(files)]), { name: 'Unsupported' });
    });

  it("keeps its runner's rules if it has one", async () => {
    const main = `import { name } from './effect'; enum Role { Leader } console.log(Role[0]);`;
    const { printed } = await simulated([written({ 'main.ts': main, 'effect.ts': effect })], 1, [], 'tsx');
    assert.equal(printed, 'Leader\n');
  });

  for (const [command, options, isPlain] of [
    ['node --no-warnings main.ts tsx', '', true],
    ['node -r source-map-support/register main.js', '', true],
    ['node --import=tsx main.ts', '', false],
    ['node main.ts', '--loader ts-node/esm', false],
    ['npx ts-node main.ts', '', false],
  ] as const)
    it(`is ${isPlain ? '' : 'not '}what this starts: ${options} ${command}`, () => {
      const origin = { command: command.split(' '), folder: folder(), env: { NODE_OPTIONS: options } };
      assert.equal(isPlainNode(origin), isPlain);
    });
});
