/** The command that repeats a trial, and how to use it. */
import type { JSX } from 'preact';
import type { GradedTrial } from '../../harness/contract/grading.ts';
import { commandIn } from '../../harness/text/commandIn.ts';
import { withValuesFromShell } from '../../harness/text/hiddenValues.ts';
import { proseLengthMax, visible } from '../data/text.ts';
import { CopyButton } from '../panels/commands.tsx';
import type { GradeWords } from './words.ts';

interface RepeatProps {
  readonly trial: GradedTrial;
  readonly note?: string;
  readonly words: GradeWords;
  readonly language: string;
}

export function Repeat({ trial: { repeat }, note, words, language }: RepeatProps): JSX.Element {
  return (
    <>
      <p class="repro">
        <span>{words.repeat}</span>
        <code>{visible(commandIn(withValuesFromShell(repeat), language), proseLengthMax)}</code>
        <CopyButton />
      </p>
      <p class="note">
        {/^npx (--no-install )?ordeal \w+ '?\./.test(repeat) && `${words.evidence.where} `}
        {repeat.includes(' --item ') && `${words.evidence.item} `}
        {repeat.includes(' --rules ') && `${words.evidence.rules} `}
        {note}
      </p>
    </>
  );
}
