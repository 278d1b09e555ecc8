/** Groups messages by kind without knowing the protocol, and counts them. */
import { fieldsOf } from '../../base/json.ts';

/** A program that puts data into its types or routes would otherwise have a kind for each message. */
const kindsMax = 200;
const nameLengthMax = 120;

/**
 * A message's type or route, with the flags that are set and the lists that are not empty: these tell a granted vote from a
 * refused one, and a heartbeat from a message with entries. A response is named after its request too.
 */
export function kindOf(message: unknown): string {
  const outer = fieldsOf(message);
  const layers = [outer, fieldsOf(outer['body'])];
  const names = layers.flatMap(({ request, type, path, status }) =>
    [request, type, path, status].flatMap((name) => (typeof name === 'string' ? withoutData(name) : [])),
  );
  const flags = layers.flatMap((fields) =>
    Object.keys(fields).filter((name) => {
      const value = fields[name];
      return value === true || (Array.isArray(value) && value.length > 0);
    }),
  );
  return [...names, ...flags].join(' ').slice(0, nameLengthMax) || 'message';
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
