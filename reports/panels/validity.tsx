/** Shows a verdict as an icon, a word and a colour. Each must convey the verdict on its own. */
import type { JSX } from 'preact';
import type { ByLanguage, Language } from '../../harness/contract/language.ts';
import type { Validity } from '../../harness/contract/verdict.ts';
import { useLanguage } from '../page/language.ts';

const verdictWords: ByLanguage<Readonly<Record<`${Validity}`, string>>> = {
  en: { true: 'no violation found', false: 'violated', unknown: 'unknown' },
  es: { true: 'ninguna violación', false: 'violada', unknown: 'desconocido' },
};

const appearances = {
  true: { className: 'valid', path: 'M7 16.5L13 22.5L25 9.5' },
  false: { className: 'invalid', path: 'M9 9L23 23M23 9L9 23' },
  unknown: {
    className: 'undecided',
    path: 'M11.5 12.5a4.5 4.5 0 1 1 6.5 4c-1.5.9-2 1.7-2 3.2M16 23.8v.2',
  },
} as const;

function appearanceOf(valid: Validity): (typeof appearances)[keyof typeof appearances] {
  return valid === 'unknown' ? appearances.unknown : valid ? appearances.true : appearances.false;
}

export function verdictWord(valid: Validity, language: Language): string {
  return verdictWords[language][`${valid}`];
}

export function validityClass(valid: Validity): string {
  return appearanceOf(valid).className;
}

/** A tick in a circle, a cross in an octagon, or a question mark in a square (in a diamond it would look like U+FFFD). */
export function VerdictIcon({
  valid,
  size,
}: {
  readonly valid: Validity;
  readonly size: number;
}): JSX.Element {
  return (
    <svg
      class={`icon ${validityClass(valid)}`}
      width={size}
      height={size}
      viewBox="0 0 32 32"
      aria-hidden="true"
    >
      {valid === true && <circle class="icon-ground" cx="16" cy="16" r="15" />}
      {valid === false && <path class="icon-ground" d="M10 1H22L31 10V22L22 31H10L1 22V10Z" />}
      {valid === 'unknown' && <path class="icon-ground" d="M5 1H27L31 5V27L27 31H5L1 27V5Z" />}
      <path class="icon-line" d={appearanceOf(valid).path} />
    </svg>
  );
}

/** Icon and word on one line. */
export function VerdictBadge({ valid }: { readonly valid: Validity }): JSX.Element {
  return (
    <span class={`badge ${validityClass(valid)}`}>
      <VerdictIcon valid={valid} size={18} /> {verdictWord(valid, useLanguage())}
    </span>
  );
}
