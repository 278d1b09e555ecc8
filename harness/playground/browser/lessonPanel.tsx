/** The text of a lesson's current step. One button leads through the steps, the fix and on to the next lesson. */
import type { JSX } from 'preact';
import { lessons } from '../lessons/index.ts';
import { Button } from './controls.tsx';
import type { OpenLesson, Player, PlayerProps } from './player.ts';

export function LessonPanel({ player, open }: PlayerProps & { readonly open: OpenLesson }): JSX.Element {
  const { words, language } = player;
  const { lesson, steps, step, conclusion, isFixed } = open;
  const { label, go } = onward(player, open);
  return (
    <section class="lesson" aria-label={lesson.title[language]}>
      <div class="line">
        <h2>{lesson.title[language]}</h2>
        {step < steps.length && <span class="note">{words.stepOf(step + 1, steps.length)}</span>}
        <Button onClick={() => player.takeOver()}>{words.takeOver}</Button>
        <Button
          isEnabled={step > 0 || isFixed}
          onClick={() => (step > 0 ? player.goToStep(step - 1) : player.openLesson(lesson, false))}
        >
          {words.previous}
        </Button>
        <Button isPrimary onClick={go}>
          {label}
        </Button>
      </div>
      <p class="note">
        {withCode(isFixed ? `${words.withFix} ${lesson.fix.label[language]}` : lesson.question[language])}
      </p>
      <p class="narration" aria-live="polite">
        {withCode((steps[step]?.text ?? conclusion)[language])}
      </p>
    </section>
  );
}

function onward(
  player: Player,
  { lesson, steps, step, isFixed }: OpenLesson,
): { readonly label: string; readonly go: () => void } {
  const { words } = player;
  if (step < steps.length) return { label: words.next, go: () => player.goToStep(step + 1) };
  if (!isFixed)
    return {
      label: words.fixIt,
      go: () => player.openLesson(lesson, true),
    };
  const next = lessons[lessons.indexOf(lesson) + 1];
  return next === undefined
    ? { label: words.leaveLesson, go: () => player.configure(player.playground.setup) }
    : { label: words.nextLesson, go: () => player.openLesson(next, false) };
}

function withCode(text: string): readonly (string | JSX.Element)[] {
  return text.split('`').map((part, at) => (at % 2 === 0 ? part : <code key={at}>{part}</code>));
}
