/** Entry point of the benchmark report's script, which renders the choice again whenever a control changes. */
import { h, render } from 'preact';
import { bySize, type DecisionData } from '../bench/decision/answer.ts';
import { Choice } from '../bench/decision/choice.tsx';
import type { Requirements } from '../../harness/decision/requirements.ts';
import { controlWords } from '../bench/words/control.ts';
import { startSavingPlots } from './savePlots.ts';
import { startFolds } from './folds.ts';
import { isLanguage } from '../../harness/contract/language.ts';
import { PageLanguage } from '../page/language.ts';

/** One for each size. */
function readData(): readonly DecisionData[] {
  const binary = atob(document.querySelector('#packed')?.textContent ?? '');
  const bytes = Uint8Array.from(binary, (character) => character.charCodeAt(0));
  return JSON.parse(new TextDecoder().decode(bytes)) as DecisionData[];
}

/** Requirements without a control keep their initial value. */
function requirementsOf(inputs: readonly HTMLInputElement[], initial: Requirements): Requirements {
  const values = inputs
    .filter(({ type, checked }) => type !== 'radio' || checked)
    .filter(({ value }) => Number(value) !== bySize)
    .map(({ name, value }) => {
      if (name === 'failurePercent') return ['failureProbability', Number(value) / 100];
      return [name, Number.isNaN(Number(value)) ? value : Number(value)];
    });
  return { ...initial, ...Object.fromEntries(values) } as Requirements;
}

function start(choice: Element, data: DecisionData): void {
  const { lang } = document.documentElement;
  const language = isLanguage(lang) ? lang : 'en';
  const inputs = [...document.querySelectorAll<HTMLInputElement>('#requirements input')];
  const update = (): void => {
    const content = inputs.every((input) => input.checkValidity())
      ? h(Choice, { data, requirements: requirementsOf(inputs, data.initial) })
      : h('p', { class: 'warning', role: 'alert' }, controlWords[language].invalidPercentage);
    render(h(PageLanguage.Provider, { value: language }, content), choice);
  };
  // After a reload, a browser may restore other values than those that the page was rendered with.
  choice.replaceChildren();
  update();
  for (const input of inputs) input.addEventListener('input', update);
}

const choices = document.querySelectorAll('.choice');
for (const [at, data] of readData().entries()) start(choices[at]!, data);
startSavingPlots();
startFolds();
document.documentElement.classList.add('scripted');
