/** Draws the situations of a run without replacement, as schedule entries (harness/faults/situationEntries.ts). */
import type { Prng } from '../../base/prng.ts';
import type { ScheduleEntry } from '../../contract/schedule.ts';
import type { SituationName } from '../../contract/situation.ts';
import { faultOf } from '../../faults/index.ts';
import { faultyPhase, type ScheduleOptions } from '../../faults/schedule.ts';
import { situations } from './index.ts';
import { cut } from './means.ts';
import type { Traits } from './situation.ts';

/** A situation that the run can bring about, and the faults that it would use. */
interface Card {
  readonly name: SituationName;
  readonly faults: readonly string[];
}

/** A quick system needs about this long for all its situations. */
const deckSeconds = 15;
/** A longer run repeats its turns. */
const decksMax = 20;
/** Often enough to hit a few messages of a short turn. */
const flakyRatios = { reset: 0.05, duplicate: 0.4 };

/** Empty if no situation can be made of the faults. Ids start at 0. */
export function drawSituations(
  prng: Prng,
  traits: Traits,
  options: ScheduleOptions,
): readonly ScheduleEntry[] {
  const builtIn = options.faults.filter((fault) => options.customFaults?.includes(fault) !== true);
  const [opening, ...others] = cardsFor(traits, builtIn);
  if (opening === undefined) return [];
  const decks = Math.min(decksMax, Math.ceil(options.timeLimitSeconds / deckSeconds));
  const turns = newKindsFirst([opening, ...prng.shuffle(others)]);
  for (let deck = 1; deck < decks; deck++) turns.push(...prng.shuffle([opening, ...others]));

  const { startMs, endMs } = faultyPhase(options.timeLimitSeconds);
  const span = { atMs: Math.round(startMs), durationMs: Math.floor(endMs - startMs) };
  const entries: ScheduleEntry[] = [];
  for (const [turn, { name, faults }] of turns.entries()) {
    const seed = `${prng.next()}`;
    for (const fault of faults) {
      const params = { situation: name, turn, ...paramsOf(fault, name, prng, options) };
      entries.push({ id: entries.length, fault, ...span, params, seed });
    }
  }
  return entries;
}

function cardsFor(traits: Traits, allowed: readonly string[]): readonly Card[] {
  const cards: Card[] = [];
  for (const name of Object.keys(situations) as SituationName[]) {
    const { needs, adds = [] } = situations[name];
    const isPossible = needs.every((means) => means.some((fault) => allowed.includes(fault)));
    if (!isPossible || !situations[name].suits(traits)) continue;
    const best = [...needs, ...adds].flatMap((means) => means.find((fault) => allowed.includes(fault)) ?? []);
    cards.push({ name, faults: [...new Set(best)] });
  }
  return cards;
}

/** A slow system gets through only a few situations, so those that bring a new kind of fault come first. */
function newKindsFirst(cards: readonly Card[]): Card[] {
  const seen = new Set<string>();
  const first: Card[] = [];
  const later: Card[] = [];
  for (const card of cards) {
    const kinds = kindsOf(card);
    if (kinds.every((kind) => seen.has(kind))) later.push(card);
    else first.push(card);
    for (const kind of kinds) seen.add(kind);
  }
  return [...first, ...later];
}

/** A cut that refuses connections is a kind of its own, because real links that hold messages let a handshake through. */
function kindsOf({ name, faults }: Card): readonly string[] {
  const { needs, modes = [] } = situations[name];
  return needs.includes(cut) && modes.includes('reset') ? [...faults, 'refusing cut'] : faults;
}

/** The script chooses the nodes, and scales delays to the system's pace. */
function paramsOf(
  fault: string,
  situation: SituationName,
  prng: Prng,
  { nodes, damages, duplicates = false }: ScheduleOptions,
): ScheduleEntry['params'] {
  const { modes } = situations[situation];
  if (fault === 'slow') return {};
  if (fault === 'flaky')
    return { resetRatio: flakyRatios.reset, duplicateRatio: duplicates ? flakyRatios.duplicate : 0 };
  if (fault === 'partition' && modes !== undefined) return { mode: prng.pick(modes) };
  const { target: _, shape: __, ...params } = faultOf({ fault }).generate(prng, { nodes, damages });
  return params;
}
