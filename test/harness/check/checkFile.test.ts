/** `checkFile` as a function: options in, a result or a typed error out, and no output. */
import assert from 'node:assert/strict';
import { UsageError } from '../../../harness/contract/exit.ts';
import { checkFile } from '../../../harness/check/checkFile.ts';
import type { CheckProgress } from '../../../harness/check/options.ts';

const stale = 'test/samples/stale-read.edn';

describe('checkFile', () => {
  it('needs no options, and leaves the exit code alone', () => {
    const before = process.exitCode;
    const { row } = checkFile(stale);
    assert.deepEqual([row.valid, row.format, row.spec], [false, 'edn', 'cas-register']);
    assert.equal(process.exitCode, before);
  });

  it('takes the flags of the command as options', () => {
    assert.equal(checkFile(stale, { guarantee: 'sequential' }).row.valid, true);
    assert.equal(checkFile(stale, { nilRead: 'value' }).input.history.reading.nilRead, 'value');
  });

  it('throws UsageError for a missing file and for invalid options', () => {
    assert.throws(() => checkFile('test/samples/missing.edn'), UsageError);
    for (const options of [{ spec: 'kettle' }, { guarantee: 'tidy' }, { format: 'morse' }])
      assert.throws(() => checkFile(stale, options), UsageError);
  });

  it('reports progress while it reads and while it checks', () => {
    const events: CheckProgress[] = [];
    checkFile(stale, { onProgress: (progress) => events.push(progress) });
    assert.equal(events[0]?.phase, 'reading');
    assert.deepEqual(events.at(-1), { phase: 'checking', operations: 7 });
  });

  it('does not start with an aborted signal', () => {
    const options = { signal: AbortSignal.abort(), onProgress: () => assert.fail('started') };
    assert.throws(() => checkFile(stale, options), { name: 'AbortError' });
  });

  for (const phase of ['reading', 'checking'])
    it(`returns no verdict if it is aborted while ${phase}`, () => {
      const controller = new AbortController();
      const onProgress = (progress: CheckProgress): void => {
        if (progress.phase === phase) controller.abort();
      };
      assert.throws(() => checkFile(stale, { signal: controller.signal, onProgress }), {
        name: 'AbortError',
      });
    });
});
