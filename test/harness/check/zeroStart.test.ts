import assert from 'node:assert/strict';
import { checkFile } from '../../../harness/check/checkFile.ts';
import { check, readHistory } from '../../../harness/check/library.ts';
import { temporaryFolder } from '../../e2e/folder.ts';
import { fileIn } from '../cli/check/inProcess.ts';

const event = (process: number, type: string, micros: string): string =>
  `{:process ${process}, :type :${type}, :f :txn, :value [${micros}]}\n`;
const invoke = (process: number, micros: string): string =>
  event(process, 'invoke', micros.replaceAll(/(:r :\w) \d/g, '$1 nil'));
const alone = (micros: string, type = 'ok'): string => invoke(0, micros) + event(0, type, micros);
const together = (one: string, other: string): string =>
  invoke(1, one) + invoke(2, other) + event(1, 'ok', one) + event(2, 'ok', other);

const lostUpdate = together('[:r :a 0] [:w :a 1]', '[:r :a 0] [:w :a 2]');
const writeSkew = together('[:r :a 0] [:r :b 0] [:w :a 1]', '[:r :a 0] [:r :b 0] [:w :b 1]');
const twoReads = together('[:r :a 0]', '[:r :a 0]');

describe('registers that may start at 0', () => {
  const folder = temporaryFolder();

  for (const [title, text, valid, says] of [
    ['hide no lost update after a set-up', alone('[:w :a 0]') + lostUpdate, false, /^$/],
    ['hide no write skew after a set-up', alone('[:w :a 0] [:w :b 0]') + writeSkew, false, /^$/],
    ['are not shown by a read of an own write', alone('[:w :a 0] [:r :a 0]') + lostUpdate, false, /^$/],
    [
      'are shown by a read before any write',
      twoReads + alone('[:w :b 0]'),
      true,
      /registers start at 0, since/,
    ],
    [
      'are shown by a read of another key',
      alone('[:w :b 0]') + twoReads,
      true,
      /registers start at 0, since/,
    ],
    [
      'are shown by a read before an own write',
      alone('[:r :a 0] [:w :a 0]'),
      true,
      /registers start at 0, since/,
    ],
    [
      'cannot be told from an aborted read',
      alone('[:w :a 0]', 'fail') + twoReads,
      'unknown',
      /--initial nil/,
    ],
    ['need no assumption if nil works', alone('[:w :a 0]') + twoReads, true, /^$/],
  ] as const)
    it(title, () => {
      const { row } = checkFile(fileIn(folder(), 'zero.edn', text), { guarantee: 'serializable' });
      assert.equal(row.valid, valid);
      assert.match([...row.warnings, ...row.reasons].join(), says);
    });

  it('are shown by a read after a cas to 0 that failed', () => {
    const text =
      '[[0 :invoke :cas [1 0]] [0 :fail :cas [1 0]] [0 :invoke :read nil] [0 :ok :read 0] [0 :invoke :cas [0 1]] [0 :ok :cas [0 1]]]';
    assert.equal(checkFile(fileIn(folder(), 'zero.edn', text), {}).row.valid, true);
  });

  it('are an assumption that the library returns too', () => {
    const { valid, warnings = [] } = check(readHistory(fileIn(folder(), 'zero.edn', twoReads)), {
      spec: 'rw-register',
    });
    assert.equal(valid, true);
    assert.match(warnings.join(), /registers start at 0, since/);
  });
});
