import assert from 'node:assert/strict';
import { outputBytesMax, truncationNotice } from '../../../harness/contract/trace.ts';
import { Trace } from '../../../harness/simulator/trace.ts';

describe('a simulated log', () => {
  it('ends at the limit of real runs, and does not silence the other logs', () => {
    const trace = new Trace();
    const mebibyte = 'é'.repeat(2 ** 19);
    for (let written = 0; written < 20; written++) trace.log('n1', 'stdout', mebibyte);
    trace.log('n1', 'stderr', 'why it crashed');
    const { logs } = trace.recorded();
    const printed = logs.flatMap(({ stream, text }) => (stream === 'stdout' ? [text] : [])).join('');
    const notice = truncationNotice(outputBytesMax);
    assert.equal(Buffer.byteLength(printed), outputBytesMax + notice.length);
    assert.ok(printed.endsWith(notice));
    assert.equal(logs.at(-1)?.text, 'why it crashed');
  });
});
