/** The operations of a user's test, in place of reads and writes. Its spec's observers count as reads. */
import type { Prng } from '../../base/prng.ts';
import { UsageError } from '../../contract/exit.ts';
import type { Workload } from '../../generator/workload.ts';
import { message } from '../../contract/messages/index.ts';
import type { LoadOperation } from './clients.ts';

export type NextOperation = (key: string, prng: Prng) => LoadOperation;

/** Undefined for a built-in workload. Throws UsageError. */
export function customOperations({
  custom,
  isAdaptive,
}: Pick<Workload, 'custom' | 'isAdaptive'>): NextOperation | undefined {
  if (custom === undefined) return undefined;
  if (isAdaptive) throw new UsageError(message('bench-generate-takes-client'));
  const { spec, generate } = custom;
  const counts = new Map<string, number>();
  return (sampledKey, prng) => {
    const key = spec?.byKey === false ? 'k0' : sampledKey;
    const index = counts.get(key) ?? 0;
    counts.set(key, index + 1);
    const { f, value } = generate(prng, index, key);
    return { action: { kind: 'call', f, key, value }, isRead: spec?.observers.includes(f) ?? false };
  };
}
