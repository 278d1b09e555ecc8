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

  it('prints one line for each turn, and names the turns in its timeline', async () => {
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
    assert.doesNotMatch(stdout + stderr, /named|start-|stop-|recovery-write/);
    assert.doesNotMatch(read('report.html'), />named</);
    assert.ok((stdout + stderr).split('\n').length <= 50);

    const { page, consoleMessages } = await open(read('report.html'), { link: '#overview' });
    const stories = await page.locator('.stories td').allTextContents();
    assert.equal(stories.length, ends.length);
    for (const story of stories) assert.ok(stderr.includes(`] ${story}\n`), story);

    const names = page.locator('.situation-name:not(:empty)');
    const bar = page.locator('.situation-bar').first();
    const assertNamed = async () => {
      const [name, time] = [await names.first().boundingBox(), await bar.boundingBox()];
      assert.equal(await names.first().textContent(), 'leader in a minority');
      const middle = name.x + name.width / 2;
      assert.ok(
        middle > time.x && middle < time.x + time.width && name.y < time.y,
        JSON.stringify([name, time]),
      );
    };
    await bar.scrollIntoViewIfNeeded();
    await assertNamed();
    assert.equal(await names.count(), ends.length);

    // Zoom in on the first turn.
    const { x, y, width } = (await bar.boundingBox())!;
    await page.mouse.move(x - 20, y);
    await page.mouse.down();
    await page.mouse.move(x + width / 2, y);
    await page.mouse.up();
    await assertNamed();
    assert.equal(await names.count(), 1);
    assert.deepEqual(consoleMessages, []);
  });
});
