/**
 * Follows the tutorial as a student would. The page is the only source of the code: its JavaScript blocks are applied, in
 * order, to the real hand-out, and its commands must print the verdicts that it quotes.
 */
import assert from 'node:assert/strict';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { isDeepStrictEqual } from 'node:util';
import { runCommand, type CommandResult } from '../command.ts';
import { applyBlock, chapters, introduction, stepPattern } from './tutorialPage.ts';

/** The lines of a verdict that do not depend on timing: headline, cause, fix, guarantee and kinds of faults. */
function verdictIn(output: string): readonly string[] {
  const lines = output.match(/^([✓✗]|  (Likely cause|Fix|held|faults):).*/gm) ?? [];
  return lines.map((line) => line.replaceAll(/[\d,]+(?= operations|×)/g, 'N'));
}

describe('the tutorial', () => {
  let folder = '';

  /** Runs a command line of the page, with the folders `store` and `runs` in the temporary folder. */
  function run(line: string): Promise<CommandResult> {
    const [npx, ordeal, ...words] = line.trim().split(' ');
    assert.deepEqual([npx, ordeal], ['npx', 'ordeal']);
    const args = words.map((word) => (word === 'store' ? join(folder, word) : word));
    if (args[0] === 'grade') return runCommand(args);
    const seed = args.includes('--seed') ? [] : ['--seed', '1'];
    return runCommand([...args, ...seed, '--out', join(folder, 'runs')]);
  }

  function edit(block: string): void {
    const file = join(folder, 'store', 'node.mjs');
    writeFileSync(file, applyBlock(readFileSync(file, 'utf8'), block));
  }

  /**
   * On a stalled machine, the node's one-second timeout can fail the very read that would show the bug, so a promised
   * violation gets several attempts. A promised pass gets one.
   */
  async function assertVerdict(line: string, quoted: string): Promise<void> {
    const isViolation = quoted.startsWith('✗');
    const expected = { code: isViolation ? 1 : 0, verdict: verdictIn(quoted) };
    for (let attemptsLeft = isViolation ? 4 : 1; ; attemptsLeft--) {
      const { code, stdout, stderr } = await run(line);
      const actual = { code, verdict: verdictIn(stdout) };
      if (isDeepStrictEqual(actual, expected)) return;
      assert.ok(
        attemptsLeft > 1,
        `the page promises\n${quoted}\nbut the exit code was ${code}:\n${stdout}${stderr}`,
      );
    }
  }

  before(async () => {
    folder = mkdtempSync(join(tmpdir(), 'ordeal-test-'));
    // Installing the package has its own test.
    const { code, stderr } = await run(/^npx .*/m.exec(introduction)?.[0] ?? '');
    assert.equal(code, 0, stderr);
  });
  after(() => rmSync(folder, { recursive: true, force: true }));

  it('shows a violation and its fix in each chapter, then a run that passes, then a simulation', () => {
    const outlines = chapters.map((chapter) => chapter.match(/^[✓✗]|It passes/gm)?.join(' '));
    assert.deepEqual(outlines, [...Array.from({ length: 5 }, () => '✗ It passes'), '✓', '✓ ✗']);
  });

  // Each chapter builds on the program that the previous one left.
  for (const chapter of chapters) {
    it(chapter.slice(0, chapter.indexOf('\n')), async () => {
      let command = '';
      for (const [, language, block = ''] of chapter.matchAll(stepPattern)) {
        if (language === 'js') edit(block);
        else if (language === 'sh') command = block;
        else if (language === 'text') await assertVerdict(command, block);
        else {
          assert.equal(language, undefined, 'a block of an unknown kind');
          const { code, stdout, stderr } = await run(command);
          assert.equal(code, 0, stdout + stderr);
        }
      }
    });
  }
});
