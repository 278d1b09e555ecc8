/** As in a real run, a power loss spares what a test's nodes wrote before the cluster was ready. */
import assert from 'node:assert/strict';
import { simulate } from '../../../../../harness/campaign/simulate.ts';
import { itLong } from '../../../../depth.ts';
import { temporaryFolder } from '../../../../e2e/folder.ts';
import { missingProgram, needs } from '../../../../programs.ts';
import { missingFor } from '../../../guests/native/running.ts';
import { errorOf, simulated, written } from './simulated.ts';

/**
 * In its first life, each copies `given` to `early` at once, and to `late` after two seconds, and syncs neither. In its second,
 * it exits with 10 plus the bytes that are left.
 */
const workers = {
  node: `const fs = require('node:fs'); const at = (name) => process.argv[2] + '/' + name;
    const read = (name) => fs.readFileSync(at(name));
    if (fs.existsSync(at('late'))) process.exit(10 + read('early').length + read('late').length);
    fs.writeFileSync(at('early'), read('given'));
    setTimeout(() => fs.writeFileSync(at('late'), read('given')), 2000);
    setTimeout(() => {}, 1e6);`,
  python3: `import pathlib, sys, time
given, early, late = (pathlib.Path(sys.argv[1], name) for name in ("given", "early", "late"))
if late.exists(): sys.exit(10 + len(early.read_text() + late.read_text()))
early.write_text(given.read_text())
time.sleep(2)
late.write_text(given.read_text())
time.sleep(1000)`,
  sh: `cd $1
    test -e late && exit $((10 + $(cat early late | wc -c)))
    cat given >early; sleep 2; cat given >late; sleep 1000`,
};
const scripts = { node: 'worker.cjs', python3: 'worker.py', sh: 'worker.sh' };
const powerLoss = [{ fault: 'disk', atMs: 3000, durationMs: 200, params: { target: 'all' } }];

describe('a power loss in a simulated test', function () {
  this.timeout(150_000);
  const folder = temporaryFolder();

  function failureOf(program: keyof typeof workers): ReturnType<typeof errorOf> {
    written(folder(), scripts[program], workers[program]);
    written(folder(), 'app.cjs', `require('node:http').createServer((_, out) => out.end()).listen(8080);`);
    const test = `import { writeFileSync } from 'node:fs'; import { setTimeout as sleep } from 'node:timers/promises';
      export default {
        nodes: {
          worker: {
            prepare: ({ folder }) => writeFileSync(folder + '/given', 'abc'),
            command: ({ folder }) => ['${program}', '${scripts[program]}', folder],
          },
          app: { port: 8080, command: () => ['node', 'app.cjs'] },
        },
        setup: () => sleep(500), faults: ['disk'], connect: (node) => node.url, generate: () => ({ f: 'get' }),
        operations: { get: async (url) => (await fetch(url)).status }, checkers: { onlyCrashes: () => [] },
      };`;
    const schedule = written(folder(), 'schedule.json', JSON.stringify(powerLoss));
    const options = { schedule, seeds: 1, timeLimit: 5, rate: 2, shrink: false };
    return errorOf(simulated(written(folder(), 'test.mjs', test), options));
  }

  for (const program of ['python3', 'sh'] as const)
    itLong(`takes only what ${program} wrote after the setup`, async function () {
      needs(this, program === 'sh' ? await missingFor() : missingProgram(program));
      assert.match((await failureOf(program)).message, /n1 exited with code 13/);
    });

  it('spares the setup of node too, also in a replay', async () => {
    assert.match((await failureOf('node')).message, /n1 exited with code 13/);
    const { failures } = await simulate({ replay: `${folder()}/latest`, store: false });
    assert.match(failures[0]!.explanation, /code 13/);
  });
});
