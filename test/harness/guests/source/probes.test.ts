/** Probes change neither what JavaScript does nor the positions of its errors, which are part of a run's hash. */
import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { temporaryFolder } from '../../../e2e/folder.ts';
import { simulated, type Outcome } from '../isolated/running.ts';

const syntax = `
const seen = [];
outer: for (const a of [1, 2]) for (const b of [1, 2]) if (b > a) continue outer; else seen.push(a + b);
do seen.push('do'); while (seen.length < 5);
switch (seen.length) { case 5: seen.push('five'); default: seen.push('more'); }
try { throw { code: 1 }; } catch ({ code }) { seen.push(code); } finally { seen.push('finally'); }
try { null.x; } catch {}
class Base { static { seen.push('static'); } }
class Derived extends Base { field = 1; constructor() { super(); } }
function strict() { 'use strict'; return this; }
const lengthOf = (f) => f.length;
seen.push(new Derived().field, strict(), lengthOf((err, a, b, c) => 0), \`
// main.cjs
\`.length);
const pair = async () => ({ a: (seen.push('comma'), await 2) });
Promise.reject(null).catch(undefined).then(null, async (e) => pair()).then((last) => console.log(JSON.stringify([seen, last])));
`;

describe('probes in JavaScript', function () {
  this.timeout(60_000);
  const folder = temporaryFolder();

  function run(source: string): Promise<Outcome> {
    writeFileSync(join(folder(), 'main.cjs'), source);
    return simulated({ folder: folder(), command: ['node', 'main.cjs'], isolation: 'process' });
  }

  for (const [title, source] of [
    ['every kind of statement', syntax.replace('// main', 'main')],
    ['a text that looks like the start of a file', syntax],
  ] as const)
    it(`keep the meaning of ${title}`, async () => {
      const { printed } = await run(source);
      assert.equal(
        printed,
        execFileSync(process.execPath, [join(folder(), 'main.cjs')], { encoding: 'utf8' }),
      );
    });

  it('keep the columns of a crash', async () => {
    const { failure } = await run('async function f(a) { if (a) return missing(a); }\nif (f) void f(1);');
    assert.match(failure?.explanation ?? '', /at main\.cjs:1, column 30\n {2}at main\.cjs:2, column 13/);
  });
});
