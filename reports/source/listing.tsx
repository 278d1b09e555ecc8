/** Shows a program's lines: their places in the diagram, the code of the current step, and a listing for the whole story. */
import type { JSX } from 'preact';
import { contextLines, type Excerpt, type Place } from '../../harness/contract/source.ts';
import { visible } from '../data/text.ts';
import { placeText, siteText } from './places.ts';
import type { StepLine } from './stepLines.ts';

const placesShown = 3;
const stepsShown = 6;

export function captionOf(lines: readonly StepLine[]): JSX.Element {
  return (
    <>
      {lines.map((line, at) => (
        <small key={at} class="caption">
          <span>
            {line.kind === 'caught' && 'then '}
            {visible(line.what)} {siteText(line, placesShown)}
          </span>
        </small>
      ))}
    </>
  );
}

/** Like a traceback: each place with its line of code. */
export function codeOf(lines: readonly StepLine[], excerpts: readonly Excerpt[]): JSX.Element {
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
      {lines.map(({ what, calls, before }, at) => (
        <div key={at}>
          <h5>{visible(what)}</h5>
          {calls.map((place, depth) => quoted(depth === 0 ? 'at' : '←', place))}
          {before.map((place) => quoted('after', place))}
        </div>
      ))}
    </>
  );
}

interface ListingProps {
  /** For each step. */
  readonly lines: readonly (readonly StepLine[])[];
  readonly excerpts: readonly Excerpt[];
}

export function Listing({ lines, excerpts }: ListingProps): JSX.Element | null {
  const files = excerpts
    .map((excerpt) => ({ excerpt, steps: stepsByLine(lines, excerpt.file) }))
    .filter(({ steps }) => steps.size > 0);
  if (files.length === 0) return null;
  return (
    <details id="source" open>
      <summary>The program’s lines in these steps</summary>
      <p class="note">
        The marked lines ran; that does not make them wrong. In the diagram, “←” leads to the caller, and
        “after” names the last statement of each function that had just run.
      </p>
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
                  {numbered} <i>{stepsText([...own])}</i>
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

function stepsText(steps: readonly number[]): string {
  const shown = [...(steps.length > stepsShown ? ['…'] : []), ...steps.slice(-stepsShown)];
  return `${steps.length === 1 ? 'step' : 'steps'} ${shown.join(', ')}`;
}

function codeText(text: string): string {
  return visible(text.replaceAll('\t', '    '), 180);
}
