/** Builds a submission from a family's base program, a style and a mistake. */
import { mkdirSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Manifest } from '../../contract/submission.ts';
import { programSource, type Edit, type Sources } from './edits.ts';
import type { Family, Mistake, Style } from './family.ts';

export interface Variant {
  readonly family: Family;
  readonly style?: Style | undefined;
  readonly mistake?: Mistake | undefined;
  /** Whether its manifest declares the route `/state`. */
  readonly hasState?: boolean;
}

const commonModules: readonly string[] = ['cluster.py', 'client.py', 'server.py', 'journal.py'];

/** Such as `base`, `sqlite` or `sqlite+votes-twice`. */
export function variantName({ style, mistake }: Variant): string {
  return [style?.name, mistake?.name].filter((name) => name !== undefined).join('+') || 'base';
}

function editsOf({ style, mistake }: Variant): readonly Edit[] {
  const planted = mistake?.editsIn?.[style?.name ?? ''] ?? mistake?.edits ?? [];
  return [...(style?.edits ?? []), ...planted];
}

/** Throws if an edit does not apply. */
export function variantSources(variant: Variant): Sources {
  const { main, modules } = variant.family;
  const imported = [...commonModules, ...modules].map((file) => [file, programSource(file)] as const);
  const base: Sources = { 'node.py': programSource(main), ...Object.fromEntries(imported) };
  return editsOf(variant).reduce((sources, edit) => edit(sources), base);
}

export function variantManifest(variant: Variant): Manifest {
  const { family, style, hasState = false } = variant;
  const manifest: Manifest = {
    name: variantName(variant),
    model: family.model,
    run: ['python3', 'node.py', '{id}', '{host}', '{port}', '{dataDir}', '{peers}'],
    ...family.manifest,
    ...style?.manifest,
    options: { ...family.manifest?.options, ...style?.manifest?.options },
  };
  return hasState ? { ...manifest, state: { path: '/state', atomic: true } } : manifest;
}

/** Writes the submission into a folder of `parent` that has its name, and returns that folder. */
export function writeVariant(variant: Variant, parent: string): string {
  const folder = join(parent, variantName(variant));
  const manifest = `${JSON.stringify(variantManifest(variant), null, 2)}\n`;
  rmSync(folder, { recursive: true, force: true });
  mkdirSync(folder, { recursive: true });
  for (const [file, text] of Object.entries({ ...variantSources(variant), 'submission.json': manifest }))
    writeFileSync(join(folder, file), text);
  return folder;
}
