/** The share of each outcome, in words and as a bar. */
import type { JSX } from 'preact';
import type { ByLanguage } from '../../harness/contract/language.ts';
import { count, percent } from '../data/format.ts';
import { isMismatch } from '../data/outcomes.ts';
import type { HistoryView } from '../data/view.ts';
import { useLanguage } from '../page/language.ts';

const texts: ByLanguage<Readonly<Record<'title' | 'ok' | 'mismatch' | 'fail' | 'info', string>>> = {
  en: {
    title: 'Operations by outcome',
    ok: 'ok',
    mismatch: 'cas found another value',
    fail: 'failed',
    info: 'with unknown outcome',
  },
  es: {
    title: 'Operaciones por resultado',
    ok: 'ok',
    mismatch: 'cas con otro valor',
    fail: 'con error',
    info: 'con resultado desconocido',
  },
};

export function OutcomeBar({ view }: { readonly view: HistoryView }): JSX.Element {
  const language = useLanguage();
  const words = texts[language];
  const { ok, fail, info } = view.results.operations;
  const all = ok + fail + info;
  const mismatches = view.operations.filter(({ operation }) => isMismatch(operation)).length;
  const parts = [
    { name: 'ok', number: ok, from: 0 },
    ...(mismatches === 0 ? [] : [{ name: 'mismatch', number: mismatches, from: ok } as const]),
    { name: 'fail', number: fail - mismatches, from: ok + mismatches },
    { name: 'info', number: info, from: ok + fail },
  ] as const;
  const scale = (number: number): number => (all === 0 ? 0 : (number * 1000) / all);
  const text = parts
    .map(
      ({ name, number }) => `${count(number, language)} ${words[name]} (${percent(number, all, language)})`,
    )
    .join(', ');
  return (
    <div class="outcomes">
      <svg
        viewBox="0 0 1000 12"
        preserveAspectRatio="none"
        role="img"
        aria-labelledby="outcomes-t outcomes-d"
      >
        <title id="outcomes-t">{words.title}</title>
        <desc id="outcomes-d">{text}</desc>
        {parts.map(({ name, number, from }) => (
          // A rare outcome still gets a visible sliver.
          <rect
            key={name}
            class={`bars ${name}`}
            x={scale(from)}
            width={number === 0 ? 0 : Math.max(4, scale(number))}
            height={12}
          />
        ))}
      </svg>
      <ul>
        {parts.map(({ name, number }) => (
          <li key={name}>
            <svg width="13" height="13" viewBox="0 0 13 13" aria-hidden="true">
              <rect class={`bars ${name}`} width="13" height="13" />
            </svg>
            <b>{count(number, language)}</b> {words[name]} <small>{percent(number, all, language)}</small>
          </li>
        ))}
      </ul>
    </div>
  );
}
