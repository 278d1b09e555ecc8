/** Tells a missing route from a missing key, by comparing a 404 with the response to a path that no program has. */
import { orElse } from '../../base/orElse.ts';
import type { WireOutcome } from '../../contract/runtime.ts';
import type { WireRequest } from '../../contract/wire.ts';

/** The run's own request ids start at 0. */
export const unknownPath = {
  id: -1,
  request: { method: 'GET', path: '/ordeal/no-such-route' },
  timeoutMs: 1000,
} as const;

/** A response without the parts that vary between requests: path, method and numbers such as timestamps. */
export function fingerprint({ method, path }: WireRequest, outcome: WireOutcome): string {
  if (outcome.kind !== 'answer') return outcome.kind;
  const [barePath = ''] = path.split('?', 1);
  const own = [path, barePath, decoded(barePath), method];
  const text = own.reduce((rest, part) => rest.replaceAll(part, ''), outcome.raw?.text ?? '');
  return `${outcome.status} ${text.replace(/[\d.:TZ+-]+/g, '')}`;
}

/** Programs may echo the decoded path. A path from submission.json may contain a % that is not an escape. */
function decoded(path: string): string {
  return orElse(() => decodeURIComponent(path), path);
}
