/** Sums up the checks that gave up in a campaign, and the responses that went unchecked. Their sentences differ from seed to seed. */
import { fieldsOf } from '../../base/json.ts';
import { gaveUpMessages } from '../../contract/messages/areas/progress.ts';
import { message, phrasesOf, type Coded, type Message, type Phrase } from '../../contract/messages/index.ts';

interface Group {
  readonly seeds: Set<number>;
  first: { readonly seed: number; readonly what: Message };
}

const responseCodes = new Set(['discarded-responses', 'unknown-replies', 'errors-of-kind', 'errors-on-key']);

/** Whether a run's warning is about responses that could not be read, or errors that no fault explains. */
export function isAboutResponses(warning: Phrase): warning is Message {
  return typeof warning !== 'string' && responseCodes.has(warning.code);
}

/** Whether a run's warning says what Maelstrom would make of the run. */
export function isAboutMaelstrom(warning: Phrase): warning is Message {
  return typeof warning !== 'string' && warning.code.startsWith('maelstrom.');
}

export function isCalmStorm(caveat: Phrase): boolean {
  return typeof caveat !== 'string' && caveat.code === 'storm-without-faults';
}

export function isGaveUp(caveat: Phrase): caveat is Message {
  if (typeof caveat === 'string') return false;
  const { code } = caveat;
  if (isAboutMaelstrom(caveat)) return true;
  return Object.hasOwn(gaveUpMessages, code) || responseCodes.has(code);
}

/** Each kind of operation has a group of its own, as has each flaw or reason in a warning about Maelstrom. */
function groupOf(caveat: Message): string {
  const { code, args } = caveat;
  const detail = isAboutMaelstrom(caveat) ? fieldsOf(args['what'] ?? args['why'])['code'] : undefined;
  if (detail !== undefined) return JSON.stringify([code, detail]);
  return responseCodes.has(code) ? JSON.stringify([code, args['f'] ?? args['responses']]) : code;
}

/** Takes seeds in any order. */
export class GaveUpTally {
  private readonly byCode = new Map<string, Group>();

  add(seed: number, what: Message): void {
    const group = this.byCode.get(groupOf(what)) ?? { seeds: new Set<number>(), first: { seed, what } };
    group.seeds.add(seed);
    if (seed < group.first.seed) group.first = { seed, what };
    this.byCode.set(groupOf(what), group);
  }

  /** One for each way of giving up. */
  get caveats(): readonly Phrase[] {
    return [...this.byCode.keys()].sort().map((code) => {
      const { seeds, first } = this.byCode.get(code)!;
      if (seeds.size === 1) return message('gave-up-in-seed', first);
      return message('gave-up-in-seeds', { ...first, count: seeds.size });
    });
  }
}

type SeedCaveats = Coded & { readonly seed: number; readonly caveats?: readonly string[] };

export function gaveUpIn(trials: readonly SeedCaveats[]): readonly Phrase[] {
  const tally = new GaveUpTally();
  for (const trial of trials)
    for (const caveat of phrasesOf(trial, trial.caveats).filter(isGaveUp)) tally.add(trial.seed, caveat);
  return tally.caveats;
}
