/** The commands that go on from a run: the one that repeats it, and the search in the simulator. */
import type { JSX } from 'preact';
import { renderToString } from 'preact-render-to-string';
import type { ByLanguage } from '../../harness/contract/language.ts';
import { withValuesFromShell } from '../../harness/text/hiddenValues.ts';
import { visible } from '../data/text.ts';
import type { HistoryResults } from '../data/view.ts';
import { useLanguage, useWords } from '../page/language.ts';
import { searchIntroduction } from '../story/search.ts';

const english = { reproduce: 'Reproduce', search: 'Search', copy: 'Copy', copied: 'Copied' };

const texts: ByLanguage<typeof english> = {
  en: english,
  es: { reproduce: 'Para reproducirlo', search: 'Para buscar', copy: 'Copiar', copied: 'Copiado' },
};

export function Commands({ results }: { readonly results: HistoryResults }): JSX.Element {
  const { repro, simCommand, valid } = results;
  const words = useWords(texts);
  const language = useLanguage();
  return (
    <>
      {repro !== undefined && (
        <div class="repro">
          <span>{words.reproduce}</span>
          <Repro command={repro} />
          <CopyButton id="copy" />
        </div>
      )}
      {simCommand !== undefined && (
        <div class="repro">
          <p>{searchIntroduction(valid, language)}</p>
          <span>{words.search}</span>
          <code id="sim-command">{visible(withValuesFromShell(simCommand), 1000)}</code>
          <CopyButton id="copy-sim-command" />
        </div>
      )}
    </>
  );
}

/** The page's script shows it, and makes it copy the element before it. */
export function CopyButton({ id }: { readonly id?: string }): JSX.Element {
  const words = useWords(texts);
  return (
    <button type="button" id={id} data-done={words.copied} hidden>
      {words.copy}
    </button>
  );
}

function Repro({ command }: { readonly command: string }): JSX.Element {
  return <code id="repro">{visible(withValuesFromShell(command), 1000)}</code>;
}

/** A stored report with another command to reproduce it, for a reader on another machine. */
export function withRepro(report: string, command: string): string {
  return report.replace(/<code id="repro">[^<]*<\/code>/, () => renderToString(<Repro command={command} />));
}
