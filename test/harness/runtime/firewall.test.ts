import assert from 'node:assert/strict';
import { packetsIn } from '../../../harness/runtime/hosts/firewall.ts';

describe("a host's firewall", () => {
  it('counts the passed and the dropped packets of a peer over all its addresses', () => {
    const listing = `
      ip saddr 192.0.2.1 ip saddr @cut_ip counter packets 3 bytes 180 drop comment "n1"
      ip saddr 192.0.2.1 counter packets 40 bytes 2400 comment "n1"
      ip6 saddr 2001:db8::1 counter packets 2 bytes 160 comment "n1"
      ip saddr 192.0.2.2 ip saddr @cut_ip counter packets 0 bytes 0 drop comment "n2"`;
    assert.deepEqual(Object.fromEntries(packetsIn(listing)), {
      n1: { passed: 42, dropped: 3 },
      n2: { passed: 0, dropped: 0 },
    });
  });
});
