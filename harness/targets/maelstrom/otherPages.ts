/**
 * Checks the pages that a poll returns for other logs than its own (logConsumers.ts), which the history does not hold. As in
 * checkers/objects/logOffsets.ts, a page may end anywhere, but up to there it has every known message, in order. Pure.
 */
import type { NodeId } from '../../base/ids.ts';
import { fieldsOf, type Json, type JsonObject } from '../../base/json.ts';
import { message, type Phrase } from '../../contract/messages/index.ts';
import { sameValue } from '../../specs/describe.ts';
import { jsonOf, offsetOf, pageOf, type Numbered, type Offset } from '../../specs/offsets.ts';
import { exactText } from '../../text/exactJson.ts';

interface Poll {
  readonly node: NodeId;
  readonly from: Offset;
  /** Not empty. */
  readonly page: readonly Numbered[];
}

interface Log {
  readonly sent: Json[];
  /** From acknowledged sends, and from the pages in the history. */
  readonly entries: Map<Offset, Json>;
  readonly polls: Poll[];
}

export class OtherPages {
  private readonly logs = new Map<string, Log>();

  onRequest({ type, key, msg = null }: JsonObject): void {
    if (type === 'send') this.logOf(key as string).sent.push(msg);
  }

  /** `own` is the operation's request, and `sent` the same with the other logs. */
  onResponse(node: NodeId, own: JsonObject, sent: JsonObject, response: JsonObject): void {
    const offset = response['type'] === 'send_ok' ? offsetOf(response['offset'] ?? null) : undefined;
    if (own['type'] === 'send' && offset !== undefined)
      this.logOf(own['key'] as string).entries.set(offset, own['msg']!);
    if (own['type'] !== 'poll' || response['type'] !== 'poll_ok') return;
    for (const [name, from] of Object.entries(fieldsOf(sent['offsets']))) {
      const page = pageOf(fieldsOf(response['msgs'])[name] ?? null) ?? [];
      const { entries, polls } = this.logOf(name);
      if (name in fieldsOf(own['offsets'])) for (const pair of page) entries.set(...pair);
      else if (page.length > 0) polls.push({ node, from: offsetOf(from)!, page });
    }
  }

  /** Describes the first wrong page, if there is one. */
  get warnings(): readonly Phrase[] {
    for (const [name, log] of this.logs) {
      const wrong = log.polls.find((poll) => !isRight(poll, log));
      if (wrong === undefined) continue;
      const [returned, known] = [wrong.page, coveredBy(wrong, log)].map((pairs) =>
        exactText(pairs.map(([offset, value]) => [jsonOf(offset), value])),
      ) as [string, string];
      const poll = { node: wrong.node, log: name, from: String(wrong.from) };
      return [message('maelstrom.wrong-poll', { ...poll, returned, known })];
    }
    return [];
  }

  private logOf(name: string): Log {
    return this.logs.getOrInsertComputed(name, () => ({ sent: [], entries: new Map(), polls: [] }));
  }
}

/** The known messages from the poll's start to the end of its page. */
function coveredBy({ from, page }: Poll, { entries }: Log): readonly Numbered[] {
  const covered = [...entries].filter(([offset]) => offset >= from && offset <= page.at(-1)![0]);
  return covered.sort(([one], [other]) => (one < other ? -1 : 1));
}

function isRight(poll: Poll, log: Log): boolean {
  const { from, page } = poll;
  const returned = new Map(page);
  return (
    page.every(([offset], at) => (at === 0 ? offset >= from : offset > page[at - 1]![0])) &&
    page.every(([, value]) => log.sent.some((one) => sameValue(one, value))) &&
    coveredBy(poll, log).every(([offset, value]) => sameValue(returned.get(offset) ?? null, value))
  );
}
