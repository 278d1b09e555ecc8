/** Links to the files that the nodes wrote. They are relative, so they work wherever the run folder is moved. */
import type { JSX } from 'preact';
import type { ByLanguage } from '../../harness/contract/language.ts';
import { visible } from '../data/text.ts';
import type { NodeFiles, ReportView } from '../data/view.ts';
import { useWords } from '../page/language.ts';
import { Panel } from '../page/panel.tsx';
import { ownNamesOf, withOwnNames } from '../story/names.ts';

const texts: ByLanguage<Readonly<Record<'title' | 'none', string>>> = {
  en: { title: 'Logs', none: 'no output' },
  es: { title: 'Registros', none: 'sin salida' },
};

export function Logs({
  view: { config, results, nodeFiles = [] },
}: {
  readonly view: ReportView;
}): JSX.Element {
  const words = useWords(texts);
  const names = ownNamesOf(config);
  return (
    <Panel id="logs" title={words.title} isOpen={results.problem !== undefined}>
      <table>
        <tbody>
          {nodeFiles.map(({ node, files }) => (
            <tr key={node}>
              <th scope="row">{withOwnNames(visible(node, 30), names)}</th>
              <td>{files.length === 0 ? words.none : <Links node={node} files={files} />}</td>
            </tr>
          ))}
        </tbody>
      </table>
    </Panel>
  );
}

function Links({ node, files }: NodeFiles): JSX.Element {
  return (
    <>
      {files.map((file, at) => (
        <span key={file}>
          {at > 0 && ' · '}
          <a href={['nodes', node, file].map(encodeURIComponent).join('/')}>{visible(file, 40)}</a>
        </span>
      ))}
    </>
  );
}
