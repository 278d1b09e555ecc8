/** A run of situations on real processes, as its log and its page tell it. How many turns it has depends on the machine. */
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { fieldsOf } from '../../harness/base/json.ts';
import type { Op } from '../../harness/contract/event.ts';
import { runCommand } from '../command.ts';
import { pageOpener } from '../reports/chromium.ts';
import { folderOfCheckedRuns } from './checkedRuns.ts';

describe('a run of situations', () => {
  const folder = folderOfCheckedRuns();
  const open = pageOpener();

  it('prints one line for each turn, and lists the turns in its report', async () => {
    const flags = '--model raft --nodes 3 --rate 100 --time-limit 15 --faults partition,kill --seed 1';
    const { code, stdout, stderr } = await runCommand(['jepsen', ...flags.split(' '), '--out', folder()]);
    assert.equal(code, 0, stdout + stderr);
    const read = (name: string) => readFileSync(join(folder(), 'latest', name), 'utf8');
    const history = read('history.jsonl')
      .trim()
      .split('\n')
      .map((line) => JSON.parse(line) as Op);
    const ends = history.filter(({ f }) => f === 'situation-ended');
    assert.equal(ends.length, history.filter(({ f }) => f === 'situation').length);
    for (const name of ['start-kill', 'stop-partition'])
      assert.ok(
        history.some(({ f, value }) => f === name && 'tookMs' in fieldsOf(value)),
        name,
      );
    assert.match(stderr, /\] leader in a minority.*: n\d was cut off, and /);
    assert.doesNotMatch(stdout + stderr, /named|start-|stop-|succeeded after the faults/);
    assert.doesNotMatch(read('report.html'), />named</);
    assert.ok((stdout + stderr).split('\n').length <= 50);

    const { page, consoleMessages } = await open(read('report.html'));
    const stories = await page.locator('.turn-list li').allTextContents();
    const absences = history.filter(({ f }) => f === 'absence');
    assert.equal(stories.length, ends.length + absences.length);
    for (const story of stories) assert.ok(stderr.includes(`] ${story}\n`), story);
    assert.equal(await page.locator('#picture .turn').count(), stories.length);
    assert.deepEqual(consoleMessages, []);
  });
});
