import assert from 'node:assert/strict';
import * as fc from 'fast-check';
import { VirtualFile } from '../../../harness/guests/files.ts';
import { cutPower } from '../../../harness/guests/powerCut.ts';

const step = fc.oneof(
  fc.record({
    kind: fc.constant('write' as const),
    bytes: fc.uint8Array({ minLength: 1, maxLength: 6 }),
    at: fc.nat(20),
  }),
  fc.record({ kind: fc.constant('truncate' as const), size: fc.nat(20) }),
  fc.record({ kind: fc.constantFrom('sync' as const, 'losePower' as const) }),
);

describe('a virtual file', () => {
  it('behaves like a list of bytes that is copied at every sync, and whose copy a truncation cuts too', async () => {
    await fc.assert(
      fc.property(fc.array(step, { maxLength: 30 }), (steps) => {
        const file = new VirtualFile();
        let [content, durable]: number[][] = [[], []];
        const resized = (size: number): number[] =>
          Array.from({ length: size }, (_, at) => content?.[at] ?? 0);
        for (const one of steps) {
          if (one.kind === 'write') {
            file.write(one.bytes, one.at);
            content = resized(Math.max(content?.length ?? 0, one.at + one.bytes.length));
            content.splice(one.at, one.bytes.length, ...one.bytes);
          } else if (one.kind === 'truncate') {
            file.truncate(one.size);
            content = resized(one.size);
            durable = durable?.slice(0, one.size);
          } else {
            if (one.kind === 'sync') file.sync();
            else cutPower([file.atRisk('f')], { damage: 'cut', seed: '1' });
            content = durable = one.kind === 'sync' ? content : durable;
          }
          assert.deepEqual([...file.content], content);
        }
      }),
      { seed: 1 },
    );
  });
});
