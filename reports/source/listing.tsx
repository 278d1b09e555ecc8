/** Shows a program's lines: their places in the diagram, the code of the current step, and a listing for the whole story. */
import type { JSX } from 'preact';
import type { Language } from '../../harness/contract/language.ts';
import { contextLines, type Excerpt, type Place } from '../../harness/contract/source.ts';
import { visible } from '../data/text.ts';
import { useLanguage, useWords } from '../page/language.ts';
import { isRelayed, placeText, siteText } from './places.ts';
import type { StepLine } from './stepLines.ts';
import { sourceWords } from './words.ts';

const placesShown = 3;
const stepsShown = 6;
/** These happened between their step and the next. */
const laterKinds: ReadonlySet<StepLine['kind']> = new Set(['caught', 'interrupted']);

export function captionOf(lines: readonly StepLine[], language: Language): JSX.Element {
  return (
    <>
      {lines.map((line, at) => (
        <small key={at} class="caption">
          <span>
            {laterKinds.has(line.kind) && `${sourceWords[language].afterwards} `}
            {visible(line.what)} {siteText(line, placesShown, language)}
          </span>
        </small>
      ))}
    </>
  );
}

/** Like a traceback: each place with its line of code. */
export function codeOf(
  lines: readonly StepLine[],
  excerpts: readonly Excerpt[],
  language: Language,
): JSX.Element {
  const words = sourceWords[language];
  const quoted = (word: string, place: Place): JSX.Element => {
    const [, text = ''] =
      excerpts.find(({ file }) => file === place.file)?.lines.find(([line]) => line === place.line) ?? [];
    return (
      <div>
        <small>
          {word} {placeText(place)}
        </small>
        <code>{codeText(text.trim())}</code>
      </div>
    );
  };
  return (
    <>
      {lines.map((line, at) => {
        const calls = line.calls.map((place, depth) => quoted(depth === 0 ? words.at : '←', place));
        const before = line.before.map((place) => quoted(words.after, place));
        return (
          <div key={at}>
            <h5>{visible(line.what)}</h5>
            {isRelayed(line) ? [before, calls] : [calls, before]}
          </div>
        );
      })}
    </>
  );
}

interface ListingProps {
  /** For each step. */
  readonly lines: readonly (readonly StepLine[])[];
  readonly excerpts: readonly Excerpt[];
}

export function Listing({ lines, excerpts }: ListingProps): JSX.Element | null {
  const words = useWords(sourceWords);
  const files = excerpts
    .map((excerpt) => ({ excerpt, steps: stepsByLine(lines, excerpt.file) }))
    .filter(({ steps }) => steps.size > 0);
  if (files.length === 0) return null;
  return (
    <details id="source">
      <summary>{words.listing}</summary>
      <p class="note">{words.legend}</p>
      {files.map((file) => (
        <FileListing key={file.excerpt.file} {...file} />
      ))}
    </details>
  );
}

type StepsByLine = ReadonlyMap<number, ReadonlySet<number>>;

function FileListing({
  excerpt,
  steps,
}: {
  readonly excerpt: Excerpt;
  readonly steps: StepsByLine;
}): JSX.Element {
  const language = useLanguage();
  const marked = [...steps.keys()];
  const shown = excerpt.lines.filter(([line]) => marked.some((one) => Math.abs(one - line) <= contextLines));
  return (
    <>
      <h4>{visible(excerpt.file)}</h4>
      <pre class="listing">
        {shown.map(([line, text], at) => {
          const numbered = `${String(line).padStart(5)}  ${codeText(text)}`;
          const own = steps.get(line);
          return (
            <>
              {at > 0 && shown[at - 1]![0] < line - 1 && <span>{'    ⋮'}</span>}
              {own === undefined ? (
                <span>{numbered}</span>
              ) : (
                <mark>
                  {numbered} <i>{stepsText([...own], language)}</i>
                </mark>
              )}
            </>
          );
        })}
      </pre>
    </>
  );
}

function stepsByLine(lines: ListingProps['lines'], file: string): StepsByLine {
  const steps = new Map<number, Set<number>>();
  for (const [at, own] of lines.entries())
    for (const place of own.flatMap(({ calls, before }) => [...calls, ...before]))
      if (place.file === file)
        steps.set(place.line, (steps.get(place.line) ?? new Set<number>()).add(at + 1));
  return steps;
}

function stepsText(steps: readonly number[], language: Language): string {
  const shown = [...(steps.length > stepsShown ? ['…'] : []), ...steps.slice(-stepsShown)];
  return `${sourceWords[language][steps.length === 1 ? 'step' : 'steps']} ${shown.join(', ')}`;
}

function codeText(text: string): string {
  return visible(text.replaceAll('\t', '    '), 180);
}
