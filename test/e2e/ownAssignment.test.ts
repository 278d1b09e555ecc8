/** Follows harness/docs/own-assignment.md. */
import assert from 'node:assert/strict';
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { runCommand } from '../command.ts';
import { needsSandbox } from '../harness/runtime/sandbox/needsSandbox.ts';
import { missingProgram, needs } from '../programs.ts';
import { temporaryFolder } from './folder.ts';

const example = 'test/examples/job-queue';
// The section on teams' own protocols is about a download that the example lacks.
const [page] = readFileSync('harness/docs/own-assignment.md', 'utf8').split('\n## Teams with');
const blocks = [...page.matchAll(/^```(\w*)\n([^]*?)^```/gm)];
const blocksIn = (language: string) =>
  blocks.filter(([, name]) => name === language).map(([, , text]) => text);

describe("the page on a teacher's own assignment", () => {
  const folder = temporaryFolder();

  it("quotes the example's files", () => {
    assert.equal(blocksIn('yaml')[0], readFileSync(`${example}/rubric.yaml`, 'utf8'));
    assert(readFileSync(`${example}/tests.mjs`, 'utf8').includes(blocksIn('js')[0]));
  });

  it('leads to the marks and the feedback that it shows', async function () {
    this.timeout(400_000);
    needsSandbox(this);
    needs(this, missingProgram('python3'));
    const outputs = [];
    for (const line of blocksIn('sh').join('').trim().split('\n')) {
      const [command, out] = line.replace('npx --no-install ordeal ', '').split(' --out ');
      const { code, stdout, stderr } = await runCommand([
        ...command.split(' '),
        '--out',
        join(folder(), out),
      ]);
      assert.equal(code, 0, stdout + stderr);
      outputs.push(stdout);
    }
    assert.match(outputs[1], /10 of 10/);
    assert.match(outputs[0], /ana.*10 of 10[^]*ben.*6 of 10/);

    const handedOut = readdirSync(join(folder(), 'queue-handout'));
    const candidates = ['course.py', 'tests.mjs', 'hidden.mjs', 'solution'];
    assert.deepEqual(
      candidates.filter((name) => handedOut.includes(name)),
      ['course.py', 'tests.mjs'],
    );

    const report = readFileSync(join(folder(), 'queue-grades/submissions/ben/report.html'), 'utf8');
    for (const line of blocksIn('')[0].trim().split('\n'))
      assert(report.includes(line.replaceAll(/^Step \d: |\.$/g, '').replaceAll('"', '&quot;')), line);
    assert.match(report, /<svg[^]*POST \/add → 201[^]*--test tests\.mjs:survivesRestart/);
  });
});
