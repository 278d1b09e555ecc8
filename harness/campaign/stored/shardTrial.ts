/** Brings a trial in the shard of an earlier release into today's form. */
import type { Ledger, Sighting } from '../../contract/results.ts';
import type { Trial } from '../trials/trial.ts';

interface StoredTrial extends Omit<Trial, 'outcome' | 'ledger'> {
  readonly outcome?: Trial['outcome'];
  readonly seemsOutage?: true;
  /** `view-changed` is the part of `update-seen` that earlier releases knew. */
  readonly ledger?: Ledger & { readonly 'view-changed'?: readonly Sighting[] };
}

export function upgradeTrial(stored: StoredTrial): Trial {
  const { 'view-changed': views, ...ledger } = stored.ledger ?? {};
  const outcome = stored.outcome ?? outcomeOfFlags(stored);
  const { suspicion } = stored;
  return {
    ...stored,
    outcome,
    ...(views && { ledger: { ...ledger, 'update-seen': views } }),
    ...(suspicion && { suspicion: { ...suspicion, unproven: upgradeTrial(suspicion.unproven) } }),
  };
}

function outcomeOfFlags({ kind, seemsOutage, unknown, vacuous }: StoredTrial): Trial['outcome'] {
  if (kind !== null) return 'failed';
  if (seemsOutage === true) return 'unserved';
  if (unknown !== null) return 'undecided';
  return vacuous ? 'vacuous' : 'passed';
}
