import assert from 'node:assert/strict';
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { MessageRecord } from '../../../../harness/contract/messageRecord.ts';
import { schemaProblems } from '../../../../harness/contract/schemas/validate.ts';
import { openLink } from '../../../../harness/contract/runtime.ts';
import { RealTime } from '../../../../harness/runtime/process/links/realTime.ts';
import { Journal } from '../../../../harness/runtime/switchboard/journal.ts';
import { Switchboard } from '../../../../harness/runtime/switchboard/switchboard.ts';
import { nodeId } from '../../../../harness/base/ids.ts';
import { createPrng } from '../../../../harness/base/prng.ts';

describe('the message journal', () => {
  let folder = '';
  let file = '';
  const letter = { from: 'n1', to: 'n2', sentNs: 5, line: '{"body":{"id":9007199254740993}}' };
  const written = (): MessageRecord[] =>
    readFileSync(file, 'utf8')
      .split('\n')
      .filter((line) => line !== '')
      .map((line) => JSON.parse(line) as MessageRecord);

  beforeEach(() => {
    folder = mkdtempSync(join(tmpdir(), 'ordeal-journal-'));
    file = join(folder, 'messages.jsonl');
  });
  afterEach(() => rmSync(folder, { recursive: true }));

  it('records times relative to the run, and messages verbatim', () => {
    const startedNs = process.hrtime.bigint();
    const journal = new Journal(file, startedNs);
    journal.note('arrived', letter);
    const untilNs = Number(process.hrtime.bigint() - startedNs);
    journal.close();
    const timeNs = written()[0]?.timeNs ?? -1;
    assert.ok(timeNs >= 0 && timeNs <= untilNs);
    assert.match(readFileSync(file, 'utf8'), /"message":\{"body":\{"id":9007199254740993\}\}\}\n$/);
    assert.deepEqual(
      written().flatMap((line) => schemaProblems('message', line)),
      [],
    );
  });

  it('keeps both ends of a long message', () => {
    const journal = new Journal(file, 0n);
    journal.note('dropped', { ...letter, line: `"first ${'x'.repeat(100_000)} last"` });
    journal.close();
    const { message } = written()[0] ?? {};
    assert.ok(typeof message === 'string' && message.length < 3000);
    assert.match(message, /^"first x+ … x+ last"$/);
  });

  it('stops at its size limit, after a complete line', () => {
    const journal = new Journal(file, 0n, 200_000);
    for (let count = 0; count < 10_000; count++) journal.note('arrived', letter);
    journal.close();
    const bytes = readFileSync(file).length;
    assert.ok(bytes > 100_000 && bytes <= 200_000, String(bytes));
    assert.ok(written().length > 100);
  });

  it('ignores a file that cannot be written', () => {
    const journal = new Journal(join(folder, 'nowhere', 'messages.jsonl'), 0n);
    journal.note('arrived', letter);
    journal.close();
  });

  it('records when a partition held a message and when it arrived', async () => {
    const [n1, n2] = [nodeId(1), nodeId(2)];
    const time = new RealTime(false);
    const board = new Switchboard({ prng: createPrng(1), time, latency: null });
    const journal = new Journal(file, process.hrtime.bigint());
    for (const node of [n1, n2]) board.attach(node, () => true);
    board.keep(journal);
    const say = (type: string): void =>
      board.receive(n1, `{"src":"n1","dest":"n2","body":{"type":"${type}"}}`);
    board.setRule(n1, n2, { ...openLink, mode: 'hold' });
    say('late');
    await new Promise((resolve) => setTimeout(resolve, 5));
    board.setRule(n1, n2, openLink);
    await new Promise((resolve) => setTimeout(resolve, 5));
    board.setRule(n1, n2, { ...openLink, mode: 'reset' });
    say('lost');
    await new Promise((resolve) => setTimeout(resolve, 5));
    time.stop();
    journal.close();
    const [held, arrived, dropped] = written();
    assert.deepEqual([held?.fate, arrived?.fate, dropped?.fate], ['held', 'arrived', 'dropped']);
    assert.equal(held?.sentNs, arrived?.sentNs);
    assert.ok((arrived?.timeNs ?? 0) > (held?.timeNs ?? 0));
  });
});
