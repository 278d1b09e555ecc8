/** Where a verdict goes besides an English terminal: another language, a CI system, a browser. */
import assert from 'node:assert/strict';
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import type { SimResult } from '../../../harness/campaign/result.ts';
import { startCommand, type CommandResult } from '../../command.ts';
import { itLong, itLongUnless } from '../../depth.ts';
import { temporaryFolder } from '../../e2e/folder.ts';
import { assertSpanish } from './spanish.ts';

describe("a command's output", () => {
  const folder = temporaryFolder();
  const read = (path: string): string => readFileSync(join(folder(), path), 'utf8');
  /** `@` stands for the test's folder. */
  const run = (line: string, env: NodeJS.ProcessEnv = {}): Promise<CommandResult> =>
    startCommand(
      line.split(' ').map((word) => word.replace('@', folder())),
      { ...process.env, ...env },
    ).ended;
  const writeProgram = (name: string, script: string): void =>
    writeFileSync(join(folder(), name), `#!/bin/sh\n${script}\n`, { mode: 0o755 });
  const spanish = { ORDEAL_LANGUAGE: 'es' };
  const failing =
    'sim --model quorum --set r=1 --set w=1 --guarantee linearizable --seeds 3 --seed 1 --jobs 1 --time-limit 2s --out @';
  const stale = 'test/samples/stale-read.edn';

  it('follows ORDEAL_LANGUAGE in verdicts, reports and errors', async () => {
    const lines = {
      [failing]: /No cumple la linealizabilidad[^]*--language es/,
      'sim --replay @': /ya no fallan: 0 de 1/,
      'runs @': /veredicto/,
      [`check ${stale} --report @/check.html`]: /linearizable no se cumple/,
      'jepsen --model quorum --nodes 3 --faults none --time-limit 500ms --out @/real': /fase: [^]*repetir /,
      'sim nowhere': /no existe ese archivo/,
      'playground --out @/playground.html': /playground/,
    };
    for (const [line, expected] of Object.entries(lines)) {
      const { stdout, stderr } = await run(line, spanish);
      assert.match(stderr + stdout, expected);
      assertSpanish(stderr + stdout);
    }
    for (const page of ['latest/report', 'real/latest/report', 'index', 'check', 'playground'])
      assert(read(`${page}.html`).includes('<html lang="es"'), page);
  });

  it("gives check's doubts in Spanish, but not in its JSON", async () => {
    const events = [
      { process: 0, type: 'invoke', f: 'read', value: null },
      { process: 0, type: 'ok', f: 'read', value: 7 },
    ];
    writeFileSync(join(folder(), 'h.jsonl'), events.map((event) => JSON.stringify(event)).join('\n'));
    const json = await run('check @/h.jsonl --spec register --json --report @/h.html', spanish);
    assert.match(json.stdout, /if that is the initial value/);
    const { stdout } = await run('check @/h.jsonl --spec register', spanish);
    for (const text of [stdout, read('h.html')]) assert.match(text, /si es el valor inicial/);
  });

  it('prefers --language to the variable, and rejects an unknown language', async () => {
    assert.match((await run(`check ${stale} --language en`, spanish)).stdout, /is violated/);
    assert.match((await run(`check ${stale}`, { ORDEAL_LANGUAGE: '' })).stdout, /is violated/);
    assert.match((await run(`check ${stale}`, { ORDEAL_LANGUAGE: 'fr' })).stderr, /ORDEAL_LANGUAGE.*en, es/);
  });

  itLong('has the same JSON in every language', async () => {
    const jsonIn = async (language: string): Promise<string> => {
      const { stdout } = await run(`${failing} --json --language ${language}`);
      return (stdout + read('latest/scenario.json')).replace(
        /"seedsPerMinute":\d+|\d{4}-\d\d-\d\dT[\w-]+/g,
        '',
      );
    };
    const english = await jsonIn('en');
    assert.match(english, /Not linearizable/);
    assert.equal(await jsonIn('es'), english);
  });

  const reported = {
    [`${failing} --no-store`]: /tests="1" failures="1"[^]*--seed \d/,
    'sim --model quorum --test write-and-read --jobs 1': /failures="0"[^]*name="write-and-read"/,
    [`check ${stale} nowhere.edn --brief`]: /tests="2" failures="1" errors="1"[^]*linearizable is violated/,
    'bench --sim --model quorum --sweep r=1 --nodes 1 --jobs 1 --seed 1 --fail-if p99>0.001ms --out @':
      /name="guarantees"[^>]*\/>\n.*name="thresholds".*<failure/,
  };
  for (const [line, expected] of Object.entries(reported))
    itLongUnless(line.startsWith('check'))(`reaches a CI system from ${line}`, async () => {
      const { stderr } = await run(`${line} --reporter junit=@/junit.xml`);
      assert.match(read('junit.xml'), expected, stderr);
    });

  it('is opened in the browser', async () => {
    writeProgram('browser', 'printf %s "$1" > "$0.url"');
    const env = { BROWSER: join(folder(), 'browser') };
    assert.equal((await run('open @', env)).code, 254);
    const { failures } = JSON.parse((await run(`${failing} --json --no-shrink`)).stdout) as SimResult;
    const url = pathToFileURL(join(failures[0]!.folder!, 'report.html')).href;
    assert.equal((await run('open @', env)).stdout, `${url}\n`);
    assert.equal(read('browser.url'), url);
    assert.match((await run('open @/latest', { BROWSER: 'false' })).stderr, /no browser could be started/);
  });

  it('advises when sim has no sandbox', async () => {
    mkdirSync(join(folder(), 'bin'));
    writeProgram('bin/bwrap', 'echo "bwrap: No permissions to create new namespace" >&2; exit 1');
    const env = { PATH: `${folder()}/bin:${process.env['PATH']}` };
    const { code, stderr } = await run('sim test/submissions/eventual-node --sandbox', env);
    assert.equal(code, 254, stderr);
    assert.match(stderr, /sandbox is unavailable: .*\n.*without --sandbox/);
  });
});
