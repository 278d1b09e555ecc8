import assert from 'node:assert/strict';
import { usualLimits } from '../../../../harness/campaign/storageLimits.ts';
import type { BinaryContent } from '../../../../harness/contract/messageRecord.ts';
import { schemaProblems } from '../../../../harness/contract/schemas/validate.ts';
import { Trace } from '../../../../harness/simulator/trace.ts';
import { server, world } from './world.ts';

function kept(
  transport: 'tcp' | 'udp',
  texts: readonly string[],
  binaryBytes = Infinity,
): (BinaryContent | undefined)[] {
  const { one, connect, settle, trace } = world(1, {}, new Trace(undefined, { ...usualLimits, binaryBytes }));
  const socket = one.bind(0, () => undefined);
  assert(typeof socket !== 'string');
  for (const text of texts) {
    const bytes = Buffer.from(text, 'latin1');
    if (transport === 'udp') socket.send(bytes, server);
    else connect().write(bytes);
    settle();
  }
  const { messages } = trace.recorded();
  for (const record of messages) {
    assert.deepEqual(schemaProblems('message', record), []);
    assert.equal(record.connection !== undefined, transport === 'tcp');
  }
  return messages.map(({ binary }) => binary);
}

describe('the bytes of simulated messages', () => {
  for (const transport of ['tcp', 'udp'] as const)
    it(`are kept unless they are JSON or text: ${transport}`, () => {
      assert.deepEqual(kept(transport, ['\0\u00FF', '{"a":1}', 'ping']), [
        { size: 2, hex: '00ff' },
        undefined,
        undefined,
      ]);
    });

  it('do not include the head of an HTTP message', () => {
    const request = 'POST / HTTP/1.1\r\nCookie: secret\r\nContent-Length: 2\r\n\r\n\0\u00FF';
    assert.deepEqual(kept('tcp', [request]), [{ size: 2, hex: '00ff' }]);
  });

  it('are cut at the limits of a message and of the run', () => {
    const long = '\0'.repeat(20_000);
    const sizes = kept('udp', [long, long, long], 17_000).map(
      (one) => `${one!.hex.length / 2} of ${one!.size}`,
    );
    assert.deepEqual(sizes, ['16384 of 20000', '616 of 20000', '32 of 20000']);
  });
});
