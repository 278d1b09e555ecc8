/** Groups messages by kind without knowing the protocol, and counts them. */
import { fieldsOf, type Json, type JsonObject } from '../base/json.ts';

/** A program that puts data into its types or routes would otherwise have a kind for each message. */
const kindsMax = 200;
const nameLengthMax = 120;

/**
 * A message's type or route, with the flags that are set and the lists that are not empty: these tell a granted vote from a
 * refused one, and a heartbeat from a message with entries. A response is named after its request too.
 */
export function kindOf(message: unknown): string {
  const outer = fieldsOf(message);
  const body = fieldsOf(outer['body']);
  const kind =
    namesIn(outer) + (body['type'] === outer['type'] ? '' : namesIn(body)) + flagsIn(outer) + flagsIn(body);
  return kind.slice(1, 1 + nameLengthMax) || 'message';
}

/** Here and below, a space precedes each word. This runs for every message, so it builds no lists. */
function namesIn({ request, type, path, status }: JsonObject): string {
  return wordOf(request) + wordOf(type) + wordOf(path) + wordOf(status);
}

function wordOf(name: Json | undefined): string {
  if (typeof name !== 'string') return '';
  return ` ${/[?\d]/.test(name) ? withoutData(name) : name}`;
}

function flagsIn(fields: JsonObject): string {
  let flags = '';
  for (const name in fields) {
    const value = fields[name];
    if (value === true || (Array.isArray(value) && value.length > 0)) flags += ` ${name}`;
  }
  return flags;
}

/** Removes queries, keys such as `k3` in routes, and the size of undecoded bytes. */
function withoutData(name: string): string {
  return name
    .replace(/\?.*/s, '')
    .replace(/\/[^/]*\d[^/]*$/, '/*')
    .replace(/^\d+ bytes$/, 'bytes');
}

export class KindCounts {
  private readonly counts = new Map<string, number>();

  add(kind: string): void {
    const count = this.counts.get(kind);
    if (count !== undefined || this.counts.size < kindsMax) this.counts.set(kind, (count ?? 0) + 1);
  }

  /**
   * Maps [0, 1) to the kinds seen so far. A kind that is a hundred times as frequent gets a third of the chance, so that
   * heartbeats, which have bugs of their own, are still picked.
   */
  pick(position: number): string | undefined {
    const weights = [...this.counts].map(([kind, count]) => ({
      kind,
      weight: 1 / Math.sqrt(Math.sqrt(count)),
    }));
    let left = position * weights.reduce((sum, { weight }) => sum + weight, 0);
    return weights.find(({ weight }) => (left -= weight) < 0)?.kind;
  }
}
