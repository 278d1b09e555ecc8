/** The steps that show why a configuration is not linearizable, and the link to them. */
import type { JSX } from 'preact';
import { commandIn } from '../../harness/text/commandIn.ts';
import { shellQuote } from '../../harness/text/shellQuote.ts';
import { visible } from '../data/text.ts';
import { useLanguage, useWords } from '../page/language.ts';
import { describeLinearizability } from './metrics.ts';
import type { BenchView, SubjectView } from './view.ts';
import { gridWords } from './words/grid.ts';

/** On screen, only the counterexample whose link was followed is shown. This needs no JavaScript. */
export const counterexampleStyle = `
.counterexample{margin:16px 0;padding:2px 16px;border-left:3px solid var(--muted);scroll-margin-top:35vh}
@media screen{.counterexample:not(:target){display:none}}
`;

export function LinearizabilityLink({ subject }: { readonly subject: SubjectView }): JSX.Element {
  const language = useLanguage();
  const found = subject.results.sim?.verdict.counterexample;
  const text = describeLinearizability(subject, language);
  return found === undefined ? <>{text}</> : <a href={`#${idOf(found.file)}`}>{text}</a>;
}

export function Counterexamples({
  view,
  subjects,
}: {
  readonly view: BenchView;
  readonly subjects: readonly SubjectView[];
}): JSX.Element {
  const words = useWords(gridWords);
  return (
    <>
      {subjects.map(({ name, results }) => {
        const found = results.sim?.verdict.counterexample;
        if (found === undefined) return null;
        return (
          <div key={name} id={idOf(found.file)} class="counterexample">
            <h3>{words.whyNotLinearizable(name)}</h3>
            <ol>
              {found.steps.map((step, at) => (
                <li key={at}>{visible(step, 400)}</li>
              ))}
            </ol>
            <p class="note">{words.checkerFound(visible(found.why, 800))}</p>
            <p>
              {words.replay} <code class="again">{visible(replayCommand(view, found.file), 2000)}</code>
            </p>
          </div>
        );
      })}
    </>
  );
}

function idOf(file: string): string {
  return file.replace(/\.json$/, '').replace(/\W/g, '-');
}

/** Starts Ordeal in the same way as the command that repeats the benchmark. */
function replayCommand({ results, environment, language }: BenchView, file: string): string {
  const [, launcher = 'npx --no-install ordeal', dashes = ''] =
    /^(.*?) bench( --)? -/.exec(results.repro) ?? [];
  const path = `${environment['folder'] ?? '.'}/${file}`;
  return commandIn(`${launcher} sim${dashes} --replay ${shellQuote(path)}`, language);
}
