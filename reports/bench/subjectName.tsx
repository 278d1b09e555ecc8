/**
 * A subject's name, with the badges shown wherever it appears: recommended, violates its guarantee, or has a high
 * error rate.
 */
import type { JSX } from 'preact';
import { percent } from '../data/format.ts';
import { useLanguage, useWords } from '../page/language.ts';
import { modeNames, type SubjectView } from './view.ts';
import { pageWords } from './words/page.ts';

export function SubjectName({ subject }: { readonly subject: SubjectView }): JSX.Element {
  return (
    <>
      <span class={subject.isBroken ? 'subject broken' : 'subject'}>{breakable(subject.name)}</span>{' '}
      <Badges subject={subject} />
    </>
  );
}

/** A long option may wrap after its equals sign. */
function breakable(name: string): readonly (string | JSX.Element)[] {
  return name.split(/(?<=\w{12}=)/).flatMap((part, at) => (at === 0 ? [part] : [<wbr key={at} />, part]));
}

export function Badges({ subject }: { readonly subject: SubjectView }): JSX.Element {
  const language = useLanguage();
  const words = useWords(pageWords);
  return (
    <>
      {subject.isBroken && (
        <span class="chip bad">
          ✗<span> {words.violatesItsGuarantee}</span>
        </span>
      )}
      {subject.failed !== null && (
        <span class="chip bad" title={words.aboutFailed}>
          {words.failed(percent(subject.failed.share, 1, language), modeNames[language][subject.failed.mode])}
        </span>
      )}
      {subject.isRecommended && (
        <span class="chip recommended" title={words.recommended}>
          ★<span> {words.recommended}</span>
        </span>
      )}
    </>
  );
}
