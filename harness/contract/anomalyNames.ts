/**
 * The names that the literature uses for anomalies, for human-readable output. Several checker kinds can map to one
 * name. Verdicts keep the kinds, because programs parse them.
 */
import type { Language } from './language.ts';
import { kindInSpanish } from './messages/anomalyKinds.ts';
const names: Readonly<Record<string, string>> = {
  // A value that was never written (Elle; "thin air" in Bouajjani et al., POPL 2017).
  'garbage-read': 'garbage read',
  ThinAirRead: 'garbage read',
  'invented-value': 'garbage read',
  'never-written': 'garbage read',
  phantom: 'garbage read',
  unexpected: 'garbage read',
  // Reads of values from aborted or unfinished transactions (Adya 1999).
  G1a: 'aborted read',
  'aborted-read': 'aborted read',
  G1b: 'intermediate read',
};

/** The display name of an anomaly kind. Defaults to the kind itself. */
export function nameOfAnomaly(kind: string, language: Language = 'en'): string {
  if (language === 'es') return kindInSpanish(kind)?.name ?? kind;
  return Object.hasOwn(names, kind) ? (names[kind] ?? kind) : kind;
}
