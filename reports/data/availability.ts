/** Availability for people: as a percentage, and as downtime. Both take the share of the time that a system is down. */
import { yearSeconds } from '../../harness/decision/availability.ts';
import type { ByLanguage, Language } from '../../harness/contract/language.ts';
import { decimal } from './format.ts';

const ninesMax = 12;

/** Shows the nines and the next digit that matters, so that 99.97 % and 99.999 % differ. Rounds down, so it claims no nine too many. */
export function availabilityText(down: number, language: Language = 'en'): string {
  if (down <= 0) return '100 %';
  if (down < 10 ** -ninesMax) return decimal(`> 99.${'9'.repeat(ninesMax - 2)} %`, language);
  const decimals = Math.max(1, Math.ceil(-Math.log10(down * 100) - 1e-9) + 1);
  const lost = Math.ceil(down * 10 ** (decimals + 2) - 1e-6) / 10 ** decimals;
  return decimal(`${Number((100 - lost).toFixed(decimals))} %`, language);
}

const days: ByLanguage<string> = { en: 'days', es: 'días' };

const units = [
  ['days', 24 * 3600],
  ['h', 3600],
  ['min', 60],
  ['s', 1],
  ['ms', 0.001],
] as const;

/** The downtime in a year, such as `2.6 h`. */
export function downtimeText(down: number, language: Language = 'en'): string {
  if (down <= 0) return '0 s';
  const seconds = down * yearSeconds;
  const unit = units.find(([, size]) => seconds >= (size === 1 ? 1 : 2) * size);
  if (unit === undefined) return '< 2 ms';
  const amount = seconds / unit[1];
  const name = unit[0] === 'days' ? days[language] : unit[0];
  return decimal(`${amount < 10 ? Number(amount.toFixed(1)) : Math.round(amount)} ${name}`, language);
}

const roundAmounts = { days: [3, 30], h: [1, 10], min: [1, 10], s: [1, 10], ms: [10, 100] } as const;

/** Round downtimes in a year, for an axis. Each is at most ten times the next shorter one. */
export function downtimeTicks(
  language: Language,
): readonly { readonly down: number; readonly text: string }[] {
  return units.flatMap(([name, seconds]) =>
    roundAmounts[name].map((amount) => ({
      down: (amount * seconds) / yearSeconds,
      text: `${amount} ${name === 'days' ? days[language] : name}`,
    })),
  );
}

/** 0.01 → `1`, without the noise of binary fractions. */
export function percentageOf(probability: number): number {
  return Number((probability * 100).toPrecision(10));
}
