/** The controls of time. */
import type { JSX } from 'preact';
import { VerdictIcon } from '../../../reports/panels/validity.tsx';
import { readyUs } from '../../campaign/session/sessionRun.ts';
import { Button, SteadySelect } from './controls.tsx';
import { seconds } from './historyPanel.tsx';
import { slowdowns, type PlayerProps } from './player.ts';

const icons = {
  play: 'M1 0L10 5 1 10Z',
  replay: 'M1 0L10 5 1 10Z',
  pause: 'M1 0H4V10H1ZM6 0H9V10H6Z',
  step: 'M0 0L7 5 0 10ZM8 0H10V10H8Z',
  rewind: 'M5 0V10L0 5ZM10 0V10L5 5Z',
} as const;

/** One press of an arrow key on the slider. */
const notchUs = 5000;

export function Transport({ player }: PlayerProps): JSX.Element {
  const { words, playground, isPlaying } = player;
  const { nowUs, hasEnded, tape, verdict } = playground;
  const labelled = (name: keyof typeof icons): JSX.Element => (
    <>
      <svg viewBox="0 0 10 10" aria-hidden="true">
        <path d={icons[name]} />
      </svg>
      {words[name]}
    </>
  );
  return (
    <section class="transport line">
      <Button isEnabled={nowUs > readyUs} onClick={() => player.rewind()}>
        <span title={words.rewindHint}>{labelled('rewind')}</span>
      </Button>
      <Button isPrimary onClick={() => player.togglePlay()}>
        {labelled(isPlaying ? 'pause' : hasEnded ? 'replay' : 'play')}
      </Button>
      <Button isEnabled={!hasEnded} onClick={() => player.step()}>
        {labelled('step')}
      </Button>
      <SteadySelect<number>
        label={words.speed}
        value={player.slowdown}
        values={slowdowns}
        nameOf={(slowdown) => (slowdown === 1 ? '1×' : `1/${slowdown}×`)}
        onChange={(slowdown) => player.set({ slowdown })}
      />
      <input
        type="range"
        aria-label={words.time}
        aria-valuetext={`${seconds(nowUs, player.language)} s`}
        max={Math.ceil(tape.endUs / notchUs)}
        value={nowUs > readyUs ? Math.ceil(nowUs / notchUs) : 0}
        onInput={({ currentTarget }) =>
          player.seek(Math.min(tape.endUs, currentTarget.valueAsNumber * notchUs))
        }
      />
      {(verdict.isFinal || verdict.valid === false) && (
        <button
          class="to-verdict"
          aria-label={words.seeVerdict}
          onClick={() => document.querySelector('.verdict')?.scrollIntoView()}
        >
          <VerdictIcon valid={verdict.valid} size={24} />
        </button>
      )}
      <time>{seconds(nowUs, player.language)} s</time>
    </section>
  );
}
