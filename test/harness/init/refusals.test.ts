import assert from 'node:assert/strict';
import { nodeId } from '../../../harness/base/ids.ts';
import { fieldsOf, type Json } from '../../../harness/base/json.ts';
import { keyValueProfile } from '../../../harness/client/profiles/keyValue.ts';
import { Prober } from '../../../harness/init/prober.ts';
import { proposedRefusals } from '../../../harness/init/refusals.ts';
import type { NodeClient } from '../../../harness/runtime/process/nodeClient.ts';
import type { RunningCluster } from '../../../harness/targets/systemUnderTest.ts';

describe('the refusals that init proposes', () => {
  const nodes = [1, 2].map(nodeId);
  const notLeader = { ok: false, why: 'not the leader' };

  /** The first node has the data, and the second declines. Each of these is the body of a 409, unless `statuses` differ. */
  function proposed(mismatch: Json, missing: Json = mismatch, statuses = [409, 409]) {
    const data = new Map<unknown, unknown>();
    function respond(host: string, request: Json | undefined): readonly [number, Json] {
      const { key, value, from, to } = fieldsOf(request);
      if (host !== 'n1') return [409, notLeader];
      if (value === undefined && data.get(key) !== from)
        return data.has(key) ? [statuses[0]!, mismatch] : [statuses[1]!, missing];
      data.set(key, value ?? to);
      return [200, {}];
    }
    const client: Pick<NodeClient, 'send'> = {
      send({ host }, request) {
        const [status, body] = respond(host, request.body);
        return Promise.resolve({ kind: 'answer', status, body });
      },
    };
    const cluster = { endpoint: (host: string) => ({ host, port: 1 }) } as unknown as RunningCluster;
    const prober = new Prober(cluster, client as NodeClient, nodes, new AbortController().signal);
    return proposedRefusals(prober, { ...keyValueProfile, isForeign: true }, nodes[0]!);
  }

  it('are the responses to what had to be refused', async () => {
    assert.deepEqual(await proposed({ error: 'it holds 890001' }, { error: 'no key' }), {
      unmet: { status: 409, body: { error: 'it holds {any}' } },
      absent: { status: 409, body: { error: 'no key' } },
    });
  });

  it('are none if only a missing key gets a clear response', async () => {
    assert.equal(await proposed({ success: false }, { error: 'not found' }, [200, 404]), undefined);
  });

  it('leave out a pattern that another response would fit too', async () => {
    assert.equal(await proposed({ ok: false }), undefined);
    const unmet = { status: 409, body: { exists: true, swapped: false } };
    assert.deepEqual(await proposed(unmet.body, { swapped: false }), { unmet });
  });
});
