/** The built-in APIs that show a program's model, and which of them `init` should try. Pure. */
import { modelNamed } from '../../nodes/index.ts';
import { namedProfiles } from '../client/profiles/index.ts';
import type { BuiltInApi } from '../contract/initTrial.ts';
import type { Manifest } from '../contract/submission.ts';
import type { Draft } from './draft.ts';

/**
 * They come before `/put` and `/get`, which several models share, and which a quorum store may keep for its local copy.
 * The counter is last, since a store may have one too.
 */
export const builtInApis: readonly BuiltInApi[] = [
  { profile: 'quorum', model: 'quorum', update: 'write' },
  { profile: 'escribir', model: 'leader-follower', update: 'write' },
  { profile: 'crdt', model: 'crdt', update: 'increment' },
];

/** As in `POST /increment`. */
export function updateRouteOf({ profile, update }: BuiltInApi): string {
  const { method, path } = namedProfiles[profile]!.operations[update]!;
  return `${method} ${path}`;
}

/** Those that contradict neither the model, if anything but the default gave it, nor the demonstrated client. */
export function builtInsFor({ manifest, settings, candidates, refuted = [] }: Draft): readonly BuiltInApi[] {
  if (manifest.api !== undefined) return [];
  const isModelOpen = settings.model === undefined && manifest.model === 'eventual';
  const demonstrated = candidates?.writes.map(({ method, path }) => `${method} ${path}`);
  return builtInApis
    .filter((api) => !refuted.some(({ profile }) => profile === api.profile))
    .filter((api) => isModelOpen || (api.model === manifest.model && !isModelsOwn(api)))
    .filter((api) => demonstrated?.includes(updateRouteOf(api)) ?? true);
}

export function withBuiltIn(manifest: Manifest, api: BuiltInApi): Manifest {
  return { ...manifest, model: api.model, api: isModelsOwn(api) ? {} : { profile: api.profile } };
}

function isModelsOwn({ model, profile }: BuiltInApi): boolean {
  return modelNamed(model)!.api === profile;
}
