/** What the options of PostgreSQL say about replication. Pure. */
import type { OptionValues } from '../../../contract/system.ts';

export interface Standbys {
  readonly count: number;
  /** How many of them each commit waits for. */
  readonly any: number;
}

/** `standby` is short for one standby. */
export function standbysOf({ standby = 'none', standbys = 0, any = 0 }: OptionValues): Standbys {
  if (standby === 'none') return { count: Number(standbys), any: Number(any) };
  return { count: 1, any: standby === 'synchronous' ? 1 : 0 };
}

/** Whether a failover can lose a commit. */
export function isAsynchronous(options: OptionValues): boolean {
  const { count, any } = standbysOf(options);
  return count > 0 && (any === 0 || options['synchronousCommit'] === 'local');
}

export function whyRefused(options: OptionValues): string | null {
  const { standby, standbys, synchronousCommit } = options;
  if (standby !== 'none' && Number(standbys) + Number(options['any']) > 0)
    return 'standby is short for standbys=1 with any=0 or any=1: set either standby, or standbys and any';
  const { count, any } = standbysOf(options);
  if (any > count) return `any=${any} needs as many standbys: add --set standbys=${any}`;
  if (any === 0 && String(synchronousCommit).startsWith('remote'))
    return `${synchronousCommit} needs a synchronous standby: set any to 1 or more`;
  return null;
}
