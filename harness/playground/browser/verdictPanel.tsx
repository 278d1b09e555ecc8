/** The live verdict. Only a finished run gets a tick: until then, a history without a violation has not earned a pass. */
import type { JSX } from 'preact';
import { useEffect, useRef } from 'preact/hooks';
import { capitalised } from '../../../reports/data/format.ts';
import { visible } from '../../../reports/data/text.ts';
import { Advice, adviceIn } from '../../../reports/panels/advice.tsx';
import { validityClass, VerdictIcon } from '../../../reports/panels/validity.tsx';
import { en } from '../../../reports/story/en.ts';
import { invariantName } from '../../../reports/story/invariantNames.ts';
import { languages } from '../../../reports/story/languages.ts';
import { passHeadline } from '../../../reports/story/pass.ts';
import type { Sentences } from '../../../reports/story/sentences.ts';
import type { Explanation } from '../../contract/explanation.ts';
import type { Guarantee } from '../../contract/guarantee.ts';
import { localized } from '../../contract/messages/index.ts';
import { implies } from '../../verdict/levels.ts';
import { sessionLevels } from '../../verdict/run.ts';
import type { Violation } from '../verdict.ts';
import { classes } from './controls.tsx';
import type { Player, PlayerProps } from './player.ts';

const judgedAtEnd: readonly Guarantee[] = ['convergence', 'no-lost-writes'];

export function VerdictPanel({
  player,
  violation,
}: PlayerProps & { readonly violation: Violation | undefined }): JSX.Element {
  const { words, playground, lesson } = player;
  const { valid, isFinal, results } = playground.verdict;
  const { judged, claimed } = results.guarantee;
  const { plan, director } = playground.run;
  const relevant = claimed.filter((level) => plan.workload.checker(level));
  const isClaimed = judged.length > 0 && judged.every((level) => claimed.some((one) => implies(one, level)));
  const sentences = languages[player.language] ?? en;
  const explanation = violation?.explain(sentences);
  const { headline, what } = explanation ?? summaryOf(player, sentences);
  const advice = explanation ? adviceIn(explanation) : [];
  const messages = advice.find(({ kind }) => kind === 'messages');
  const isDecided = isFinal || valid === false;
  const notes = [
    valid !== false && judged.length > 0 && `${words.checking}: ${judged.join(', ')}.`,
    judged.some((level) => sessionLevels.has(level)) &&
      (director.clients.isRoaming ? words.oneClient : words.clientPerNode),
    !isClaimed && `${words.claims}: ${relevant.join(', ') || claimed.join(', ') || words.noClaim}.`,
    !isDecided && lesson === null && judged.some((level) => judgedAtEnd.includes(level)) && words.needsFinish,
    isDecided && lesson === null && words.tryAgain,
  ];
  const panel = useRef<HTMLElement>(null);
  useEffect(() => {
    if (isDecided && lesson === null) panel.current?.scrollIntoView({ block: 'nearest' });
  }, [isDecided]);
  return (
    <header class={classes('verdict', isDecided && validityClass(valid))} ref={panel} aria-live="polite">
      <div class="verdict-head">
        {isDecided && <VerdictIcon valid={valid} size={28} />}
        <h2>{capitalised(visible(headline, 200))}</h2>
      </div>
      {what !== '' && <p class="lead">{visible(what, 700)}</p>}
      <Advice parts={advice.filter((part) => part !== messages)} />
      {/* Their bodies are long enough to push the cluster off the screen. */}
      {messages && (
        <details>
          <summary>{messages.label}</summary>
          <Advice parts={[{ ...messages, label: '' }]} />
        </details>
      )}
      <p class="note">{notes.filter(Boolean).join(' ')}</p>
      {playground.isFull && <p class="warning">{words.full}</p>}
    </header>
  );
}

/** For everything but a violation in the history. */
function summaryOf(
  { words, playground }: Player,
  { headline, language }: Sentences,
): Pick<Explanation, 'headline' | 'what'> {
  const { valid, isFinal, results } = playground.verdict;
  const { internalFailure: failure, operations, reasons, guarantee, gaps } = localized(results, language);
  if (failure !== undefined)
    return {
      headline:
        failure.kind === 'crash'
          ? words.crashed(failure.node)
          : `${words.invariant}: ${invariantName(failure.kind, language)}`,
      what: `${failure.explanation}.`,
    };
  const why = capitalised(gaps[0]?.text ?? reasons[0] ?? '');
  if (valid === false) return { headline: headline.violated(), what: why };
  if (isFinal) {
    return valid === true
      ? { headline: passHeadline(results, language), what: '' }
      : { headline: headline.unknown(), what: gaps[0]?.code === 'no-success' ? words.tooFewServed : why };
  }
  if (playground.run.director.isFinishing) return { headline: words.finishing, what: '' };
  if (operations.ok === 0) return { headline: words.nothingYet, what: '' };
  // A first read that is still open is a gap, but no reason to doubt the rest.
  const isOpen = (level: Guarantee): boolean =>
    judgedAtEnd.includes(level) || (gaps.length === 0 && guarantee.undecided.includes(level));
  return { headline: guarantee.judged.every(isOpen) ? words.undecided : words.soFar, what: '' };
}
