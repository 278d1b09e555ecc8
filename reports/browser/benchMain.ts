/** Entry point of the benchmark report's script, which renders the whole page from the state in its address. */
import { h, render } from 'preact';
import { BenchPage, type BenchData } from '../bench/page.tsx';
import { Address } from './address.ts';
import { byId } from './dom.ts';
import { startFolds } from './folds.ts';
import { startSavingPlots } from './savePlots.ts';

const bytes = Uint8Array.from(atob(byId('packed').textContent), (character) => character.charCodeAt(0));
const data = JSON.parse(new TextDecoder().decode(bytes)) as BenchData;
const main = document.querySelector('main')!;
const address = new Address((fields) => render(h(BenchPage, { data, state: { fields, choose } }), main));

function choose(name: string, value: string, isTyping = false): void {
  address.change({ [name]: value }, !isTyping);
}

main.replaceChildren();
address.follow();
// Whoever follows a link to other requirements should see which they are.
if (location.search !== '') document.querySelector('#controls details')?.setAttribute('open', '');
startSavingPlots();
startFolds();
document.documentElement.classList.add('scripted');
