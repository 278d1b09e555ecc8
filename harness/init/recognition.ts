/** Asks a running program whether it has a built-in API. */
import type { NodeId } from '../base/ids.ts';
import { namedProfiles } from '../client/profiles/index.ts';
import type { ApiProfile } from '../contract/apiProfile.ts';
import type { BuiltInApi } from '../contract/initTrial.ts';
import { lacksRoute, statusOf, type Probe, type Prober } from './prober.ts';

/** `likely` still has to be confirmed by a trial. `unfinished`: it has the route for updates, but that does not work. */
export type Support = 'likely' | 'unfinished' | 'absent';

interface Attempt {
  readonly update: Probe;
  readonly isReadBack: boolean;
}

/** `patienceMs` is how long the nodes may take to find each other. */
export async function supportOf(prober: Prober, api: BuiltInApi, patienceMs: number): Promise<Support> {
  const profile: ApiProfile = { ...namedProfiles[api.profile]!, isForeign: true };
  const attempt = api.update === 'write' ? writeAndRead : incrementAndCount;
  const attempts: Attempt[] = [];
  await prober.eventually(patienceMs, async () => {
    for (const node of prober.entrances) {
      const made = await attempt(prober, profile, node);
      if (made.update.response.kind === 'answer' && !lacksRoute(made.update)) attempts.push(made);
      if (made.update.outcome.kind === 'ok') return true;
    }
    // Only an error of the server may pass with time.
    return attempts.every(({ update }) => Number(statusOf(update)) < 500);
  });
  const last = attempts.at(-1);
  if (last === undefined) return 'absent';
  // A program that ignores the path would seem to have every API.
  const invented = { ...profile.operations[api.update]!, path: '/no_such_route' };
  const operations = { ...profile.operations, [api.update]: invented };
  const control = await attempt(prober, { ...profile, operations }, last.update.node);
  if (last.isReadBack) return control.isReadBack ? 'absent' : 'likely';
  if (!lacksRoute(control.update)) return 'absent';
  // Reads may need the model's options, or come from a log file that only its own trial opens.
  const isWritten = api.update === 'write' && last.update.outcome.kind === 'ok';
  return isWritten ? 'likely' : 'unfinished';
}

async function writeAndRead(prober: Prober, profile: ApiProfile, node: NodeId): Promise<Attempt> {
  const [key, value] = [prober.newKey(), prober.newValue()];
  const update = await prober.write(profile, node, key, value);
  if (update.outcome.kind === 'ok')
    return { update, isReadBack: (await prober.valueAt(profile, node, key)) === value };
  const mayNeedString = [400, 422].includes(Number(statusOf(update))) && profile.hasStringValues !== true;
  if (mayNeedString) return writeAndRead(prober, { ...profile, hasStringValues: true }, node);
  return { update, isReadBack: false };
}

async function incrementAndCount(prober: Prober, profile: ApiProfile, node: NodeId): Promise<Attempt> {
  const before = await prober.countAt(profile, node);
  const update = await prober.increment(profile, node);
  const after = await prober.countAt(profile, node);
  return { update, isReadBack: before !== undefined && after !== undefined && after > before };
}
