/** Proposes the field `refusals` of cas, from the probes that a run would send (run/refusalProbes.ts). */
import type { NodeId } from '../base/ids.ts';
import { RefusalReader } from '../client/refusals.ts';
import {
  declarationOf,
  type ApiProfile,
  type DeclaredRefusals,
  type ResponsePattern,
} from '../contract/apiProfile.ts';
import { RefusalProbes } from '../run/refusalProbes.ts';
import type { Prober } from './prober.ts';

/** Undefined if the manifest has the field, or if no response was given to mismatches alone. `writer` accepts writes. */
export async function proposedRefusals(
  prober: Prober,
  profile: ApiProfile,
  writer: NodeId,
): Promise<DeclaredRefusals | undefined> {
  const { cas } = profile.operations;
  if (cas === undefined || cas.refusals !== undefined) return undefined;
  const reader = new RefusalReader(profile);
  const probes = new RefusalProbes({ profile, kinds: ['cas'], nodes: prober.entrances, reader });
  await prober.play(probes.play(writer));
  const seen = [...(reader.learnt.get('cas') ?? [])].map(([shape, refusal]) => ({
    refusal,
    response: JSON.parse(shape) as ResponsePattern,
  }));
  // A missing key's 404 is all that is learnt if the response to a mismatch is vague.
  const declaration = declarationOf(
    seen.filter((one) => one.refusal !== 'unmet' || one.response.status !== 404),
  );
  return declaration.unmet === undefined ? undefined : declaration;
}
