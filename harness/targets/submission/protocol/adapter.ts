/**
 * The adapter that speaks a manifest's `protocol`. The simulator runs it as a guest, so it is shipped as source, and may
 * import only this folder, `definiteErrors.ts` and types.
 */
import { createHash } from 'node:crypto';
import type { Json } from '../../../base/json.ts';
import type { Adapter, AdapterNode } from '../../../contract/adapter.ts';
import { NotApplied } from '../../../contract/definiteErrors.ts';
import type { unknownReplyCode } from '../../../contract/operationError.ts';
import type { Entry, Protocol, SetupRequest } from '../../../contract/protocol.ts';
import { isPositive, matches, quoteOf, requestFrom, statusAndOutput, valuesIn } from './patterns.ts';
import { exchange } from './socket.ts';

const code: typeof unknownReplyCode = 'UNKNOWN_REPLY';
const setupAttempts = 10;

/** Without `keepsSiblings`, a reply with several values is not understood. */
export default function protocolAdapter(protocol: Protocol, keepsSiblings: boolean): Adapter {
  const { setup, write } = protocol;
  const client = new ProtocolClient(protocol, keepsSiblings);
  return {
    // The default would open a connection without a request, on which some servers crash.
    connect: (node) => node,
    ...(setup && { setup: (first) => setUp(setup, [...first.nodes, ...first.proxies]) }),
    ...(write !== undefined && {
      operations: {
        read: (node, { key }) => client.read(node, key),
        write: (node, { key, value }) => client.write(node, key, value),
      },
    }),
  };
}

class ProtocolClient {
  private readonly protocol: Protocol;
  private readonly keepsSiblings: boolean;
  /** The values sent that are not positive numbers. */
  private readonly words = new Set<string>();
  /** The nodes that acknowledged their latest write. */
  private readonly accepting = new Set<AdapterNode>();

  constructor(protocol: Protocol, keepsSiblings: boolean) {
    this.protocol = protocol;
    this.keepsSiblings = keepsSiblings;
  }

  async read(node: AdapterNode, name: string): Promise<Json> {
    const { value, probablyMissing, missing = probablyMissing } = this.protocol;
    const entry = this.entryOf(name, 1);
    const valuesOf = (reply: string): readonly string[] =>
      valuesIn(value, reply, entry.key, (word) => isPositive(word) || this.words.has(word));
    // A value may yet follow the words of a missing key, and a sibling may follow a value.
    const isKnown = (reply: string): boolean => !this.keepsSiblings && valuesOf(reply).length > 0;
    const [, reply] = await this.send(node, 'read', entry, isKnown);
    const values = valuesOf(reply);
    const isMissing = matches(missing, reply, entry);
    if (isMissing && values.length === 0) return null;
    if (!isMissing && values.length === 1) return values[0]!;
    if (!isMissing && values.length > 1 && this.keepsSiblings) return values;
    throw this.withReply(new NotApplied(reply), reply);
  }

  /** A deposed leader may refuse a write that still takes effect. So only a write that was never sent has certainly failed. */
  async write(node: AdapterNode, name: string, value: Json): Promise<void> {
    const { spareKey } = this.protocol;
    const entry = this.entryOf(name, value);
    if (spareKey !== undefined && !this.accepting.has(node))
      await this.writeOnce(node, this.entryOf(spareKey, 1)).catch((error: Error) => {
        throw Object.assign(error, { applied: false });
      });
    await this.writeOnce(node, entry);
  }

  private async writeOnce(node: AdapterNode, entry: Entry): Promise<void> {
    const { written, writtenWith } = this.protocol;
    const isKnown = (reply: string): boolean => matches(written, reply, entry);
    try {
      const [status, reply] = await this.send(node, 'write', entry, isKnown);
      if (!isKnown(reply) || writtenWith?.includes(status) === false)
        throw this.withReply(new Error(reply), reply);
      this.accepting.add(node);
    } catch (error) {
      this.accepting.delete(node);
      throw error;
    }
  }

  private withReply(error: Error, reply: string): Error {
    return Object.assign(error, { code, reply }, this.protocol.addresses && { quote: quoteOf(reply) });
  }

  /** Throws unless the node responded. */
  private async send(
    node: AdapterNode,
    kind: 'read' | 'write',
    entry: Entry,
    isKnown: (reply: string) => boolean,
  ): Promise<readonly [status: string, reply: string]> {
    const { addresses, hidesKey = false } = this.protocol;
    const request = requestFrom(this.protocol[kind]!, entry);
    if (addresses !== undefined) {
      const mark = hidesKey ? undefined : entry.key;
      return statusAndOutput(await node.run({ command: request, addresses, mark, once: kind === 'write' }));
    }
    const reply = await exchange(node, request, this.protocol, isKnown);
    if (reply === '') throw new Error('the connection ended without a reply');
    return ['', reply];
  }

  /** Throws NotApplied for other characters than those of a word, since it is not known how to quote them. */
  private entryOf(name: string, given: Json): Entry {
    const value = typeof given === 'string' ? given : JSON.stringify(given);
    for (const field of [name, value])
      if (!/^[\w.:-]+$/.test(field)) throw new NotApplied(`"protocol" cannot send ${JSON.stringify(field)}`);
    if (!isPositive(value)) this.words.add(value);
    return { key: this.protocol.numberedKeys === true ? numberOf(name) : name, value };
  }
}

/** Nine digits make a collision unlikely. */
function numberOf(name: string): string {
  return String(1e8 + (createHash('sha256').update(name).digest().readUInt32BE() % 9e8));
}

/** Repeats each request, since there may be no leader yet. */
async function setUp(requests: readonly SetupRequest[], processes: readonly AdapterNode[]): Promise<void> {
  for (const { to, send, until = '', ...sending } of requests) {
    const isDone = (reply: string): boolean => new RegExp(until, 'm').test(reply);
    for (let attempt = 1; ; attempt++) {
      const reply = await exchange(processes[to - 1]!, send, sending, isDone);
      if (isDone(reply)) break;
      if (attempt === setupAttempts) throw Object.assign(new Error(reply), { code, reply });
      await new Promise((resolve) => setTimeout(resolve, 1000));
    }
  }
}
