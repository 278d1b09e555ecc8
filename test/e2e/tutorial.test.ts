/**
 * Follows the tutorial as a student would. The page is the only source of the code: the blocks of each language are applied,
 * in order, to the real hand-out, and its commands must print the verdicts that it quotes. Only the long tests have the
 * page's rate and number of seeds, and try every chapter.
 */
import assert from 'node:assert/strict';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { isDeepStrictEqual } from 'node:util';
import { runCommand, type CommandResult } from '../command.ts';
import { itLong } from '../depth.ts';
import { missingProgram, needs } from '../programs.ts';
import { temporaryFolder } from './folder.ts';
import { applyBlock, applyPythonBlock, chapters, introduction, stepPattern } from './tutorialPage.ts';

/** The lines of a verdict that do not depend on timing: headline, cause, fix, guarantee and kinds of faults. */
function verdictIn(output: string): readonly string[] {
  const lines = output.match(/^([✓✗]|  (Likely cause|Fix|held|faults):).*/gm) ?? [];
  return lines.map((line) => line.replaceAll(/[\d,]+(?= operations|×)/g, 'N'));
}

/** A command of the page, or its quoted output, with less work. */
function lightened(block: string): string {
  return block
    .replace('--time-limit', '--rate 30 $&')
    .replace('--seeds 4', '--seeds 1')
    .replace('4 of 4 seeds', '1 of 1 seed')
    .replace('4 seeds', '1 seed');
}

interface Path {
  readonly template: string;
  /** The language of its fenced blocks. */
  readonly fence: string;
  readonly file: string;
  readonly apply: (program: string, block: string) => string;
  /** The bounds of a slice of the chapters. */
  readonly triedInCi: readonly [first: number, end: number];
  /** Added to the page's `sim` command. */
  readonly simFlags?: readonly string[];
  /** Leaves out what the page says may differ from its quoted output. */
  readonly blur?: (output: string) => string;
}

/** Shrinking does a fixed amount of work, which takes minutes on a busy machine. */
const simSecondsMax = 500;

const node: Path = {
  template: 'node',
  fence: 'js',
  file: 'node.mjs',
  apply: applyBlock,
  triedInCi: [-3, -1],
};
const python: Path = {
  template: 'python',
  fence: 'python',
  file: 'node.py',
  apply: applyPythonBlock,
  triedInCi: [-1, chapters.length],
  // Shrinking takes up to a minute in Python, and only a stored failure gets a cause.
  simFlags: ['--no-store', '--jobs', '1'],
  blur: (output) => output.replace(/^✗ \d+ (of \d+ seeds? failed)[^]*/m, '✗ N $1'),
};

function follow({
  template,
  fence,
  file: name,
  apply,
  triedInCi,
  simFlags = [],
  blur = (output) => output,
}: Path): void {
  const folder = temporaryFolder();

  /** Runs a command line of the page, with the folders `store` and `runs` in the temporary folder. */
  function run(line: string): Promise<CommandResult> {
    const [npx, flag, ordeal, ...words] = line.trim().split(' ');
    assert.deepEqual([npx, flag, ordeal], ['npx', '--no-install', 'ordeal']);
    const args = words.map((word) => (word === 'store' ? join(folder(), word) : word));
    if (args[0] === 'grade') return runCommand(args);
    const seed = args.includes('--seed') ? [] : ['--seed', '1'];
    const whole = [...args, ...seed, '--out', join(folder(), 'runs')];
    return args[0] === 'sim' ? runCommand([...whole, ...simFlags], simSecondsMax) : runCommand(whole);
  }

  function edit(block: string): void {
    const file = join(folder(), 'store', name);
    writeFileSync(file, apply(readFileSync(file, 'utf8'), block));
  }

  function addToManifest(line: string): void {
    const file = join(folder(), 'store', 'submission.json');
    writeFileSync(file, readFileSync(file, 'utf8').replace('{', `{\n${line}`));
  }

  /**
   * On a stalled machine, the node's one-second timeout can fail the very read that would show the bug, so a promised
   * violation gets several attempts. A promised pass gets one.
   */
  async function assertVerdict(line: string, quoted: string): Promise<void> {
    const isViolation = quoted.startsWith('✗');
    const expected = { code: isViolation ? 1 : 0, verdict: verdictIn(blur(quoted)) };
    for (let attemptsLeft = isViolation ? 4 : 1; ; attemptsLeft--) {
      const { code, stdout, stderr } = await run(line);
      // On real processes, a busy machine may cause warnings.
      if (line.includes(' sim ')) assert.doesNotMatch(stdout + stderr, /^\s*! /m);
      const actual = { code, verdict: verdictIn(blur(stdout)) };
      if (isDeepStrictEqual(actual, expected)) return;
      assert.ok(
        attemptsLeft > 1,
        `the page promises\n${quoted}\nbut the exit code was ${code}:\n${stdout}${stderr}`,
      );
    }
  }

  /** Writes the program as the earlier chapters leave it. */
  async function prepareFor(chapter: string): Promise<void> {
    // Installing the package has its own test.
    const setUp = new RegExp(`^npx .* --template ${template} .*`, 'm');
    const { code, stderr } = await run(setUp.exec(introduction)?.[0] ?? '');
    assert.equal(code, 0, stderr);
    const earlier = chapters.slice(0, chapters.indexOf(chapter)).join('');
    for (const [, language, block = ''] of earlier.matchAll(stepPattern)) if (language === fence) edit(block);
  }

  async function tryOut(chapter: string, adapted = (block: string) => block): Promise<void> {
    await prepareFor(chapter);
    let command = '';
    for (const [, language, block = ''] of chapter.matchAll(stepPattern)) {
      if (language === fence) edit(block);
      else if (language === node.fence || language === python.fence) continue;
      else if (language === 'json') addToManifest(block);
      else if (language === 'sh') command = adapted(block);
      else if (language === 'text') await assertVerdict(command, adapted(block));
      else {
        assert.equal(language, undefined, 'a block of an unknown kind');
        const { code, stdout, stderr } = await run(command);
        assert.equal(code, 0, stdout + stderr);
      }
    }
  }

  for (const chapter of chapters) {
    const title = chapter.slice(0, chapter.indexOf('\n'));
    const isInCi = chapters.slice(...triedInCi).includes(chapter);
    if (isInCi) it(title, () => tryOut(chapter, lightened));
    if (!isInCi || lightened(chapter) !== chapter) itLong(title, () => tryOut(chapter));
  }
}

describe('the tutorial', () => {
  it('shows a violation and its fix in each chapter, then a run that passes, then a simulation', () => {
    const outlines = chapters.map((chapter) => chapter.match(/^[✓✗]|It passes/gm)?.join(' '));
    assert.deepEqual(outlines, [...Array.from({ length: 5 }, () => '✗ It passes'), '✓', '✓ ✗']);
  });

  it('follows each JavaScript block with a Python block', () => {
    const fences = chapters.join('').match(/(?<=^```)(js|python)$/gm) ?? [];
    assert.match(fences.join(' '), /^(js python ?)+$/);
  });

  describe('in Node', () => follow(node));

  describe('in Python', () => {
    before(function () {
      needs(this, missingProgram('python3'));
    });
    follow(python);
  });
});
