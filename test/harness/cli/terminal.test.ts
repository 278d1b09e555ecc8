/** In 80 columns, the terminal never has to break a line, no progress stays behind, and commands can be pasted. */
import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import { resolve } from 'node:path';
import { pathToFileURL } from 'node:url';
import * as fc from 'fast-check';
import { clipped, unstyled, widthOf, wrapped } from '../../../harness/cli/wrap.ts';
import { findProgram } from '../../../harness/runtime/netns/systemPath.ts';
import { shellCommand } from '../../../harness/text/shellQuote.ts';
import { commandLine } from '../../command.ts';
import { itLong } from '../../depth.ts';
import { temporaryFolder } from '../../e2e/folder.ts';
import { needs } from '../../programs.ts';

describe('wrapped text', () => {
  it('keeps its words whole, and the last column of a table aligned', () => {
    assert.equal(wrapped('  one two three four', 14), '  one two\n    three four');
    assert.equal(wrapped('name  one two three four', 16), 'name  one two\n      three four');
    assert.equal(clipped('日本語の名前', 6), '日本…');
  });

  it('has commands that a shell reads as before', async () => {
    const word = fc.string({ unit: fc.constantFrom(...'ab -\'"\\$:'.split('')), maxLength: 12 });
    const pasted = fc.property(fc.array(word, { minLength: 8, maxLength: 20 }), (args) => {
      const command = wrapped(`repeat  ordeal ${shellCommand(args)}`, 40).slice('repeat'.length);
      const printed = execFileSync('sh', ['-c', `ordeal() { printf '%s\\n' "$@"; }\n${command}`], {
        encoding: 'utf8',
      });
      assert.deepEqual(printed.split('\n').slice(0, -1), args);
    });
    await fc.assert(pasted, { seed: 1, numRuns: 40 });
  });

  it('keeps the comment of a command a comment', () => {
    assert.equal(
      wrapped("  curl 'http://a/b'    # reads the value of a key", 24),
      "  # reads the value of a\n  # key\n  curl 'http://a/b'",
    );
  });

  it('shortens a link into the working directory, and keeps its target', () => {
    const url = pathToFileURL('runs/a/report.html').href;
    const line = wrapped(`report  ${url}`, 30);
    assert.equal(unstyled(line), 'report  ./runs/a/report.html');
    assert(line.includes(url));
  });
});

/** What stays on a screen. Fails if a line is ever too wide. Ordeal erases only from the start of a line. */
function screenAfter(output: string): string {
  const lines = [''];
  let row = 0;
  for (const [text, count, code] of unstyled(output).matchAll(/\p{Cc}\[\??(\d*)([A-Za-z])|\n|\P{Cc}+/gu)) {
    if (text === '\n') lines[++row] ??= '';
    else if (code === 'A') row -= Number(count);
    else if (code === 'K') lines[row] = '';
    else if (code === 'J') lines.splice(row, Infinity, '');
    else if (code === undefined) lines[row] += text;
    assert(widthOf(lines[row]!) <= 80, lines[row]);
  }
  return lines.join('\n');
}

describe('a terminal of 80 columns', () => {
  const folder = temporaryFolder();
  const shown = (context: Mocha.Context, ...lines: readonly string[]): string => {
    needs(context, findProgram('python3') === null ? ['python3'] : []);
    const ordeal = shellCommand([process.execPath, resolve(commandLine)]);
    const script = [
      'stty cols 80 rows 50',
      `cp -R ${shellCommand([resolve('test/submissions/quorum-node-forgets')])} a-submission-with-a-name-that-is-longer-than-most-are`,
      ...lines.map((line) => `${ordeal} ${line}`),
    ];
    const args = ['-c', 'import pty, sys; pty.spawn(sys.argv[1:])', 'sh', '-c', script.join('\n')];
    const env = { ...process.env, TERM: 'xterm' };
    return screenAfter(execFileSync('python3', args, { cwd: folder(), env, encoding: 'utf8' }));
  };

  it('shows a failure without its progress', function () {
    const sim = 'sim --model crdt --bug decrements-in-same-map --seeds 2 --seed 1 --jobs 1 --time-limit 2s';
    const screen = shown(this, sim, 'check runs/latest', 'runs');
    assert.match(screen, /seeds failed[^]* \\\n[^]*failed inside the cluster[^]*✗ violation/);
    assert.doesNotMatch(screen, /\d s left|shrinking/);
  });

  it('replaces the live view of a run with its verdict', function () {
    assert.match(shown(this, 'jepsen --model quorum --nodes 3 --faults none --time-limit 500ms'), /^[✓?] /);
  });

  itLong('shows grades without their progress', function () {
    const rubric = JSON.stringify({
      title: 'R',
      items: [{ id: 'a', title: 'A', points: 1, tests: ['forgets-after-kill'] }],
    });
    writeFileSync(resolve(folder(), 'rubric.json'), rubric);
    const screen = shown(this, 'grade a-sub* --rubric rubric.json --unsafe-no-sandbox --jobs 1');
    assert.match(screen, /grades\/index\.html/);
    assert.doesNotMatch(screen, / · /);
  });

  it('shows lists and errors', function () {
    assert.match(shown(this, 'list', 'check --list', 'jepsen nowhere'), /^models[^]*Specs[^]*error: /);
  });
});
