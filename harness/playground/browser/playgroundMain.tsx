/** The playground's entry point in the browser. It asks for frames only while time is moving. */
import { render } from 'preact';
import { isLanguage } from '../../contract/language.ts';
import { PlayerAddress } from './address.ts';
import { App } from './app.tsx';
import { keepingFocus, releaseFocusAfterPointer } from './focus.ts';
import { Player } from './player.ts';
import { handleKey } from './shortcuts.ts';

/** A slow frame or a hidden tab slows virtual time down, instead of making it jump. */
const frameMaxMs = 50;

const root = document.getElementById('playground') ?? document.body;
const player = new Player(() => draw());
let isFramePending = false;

function draw(lastFrameMs?: number): void {
  keepingFocus(() => render(<App player={player} />, root));
  void address.update();
  if (isFramePending || !(player.isPlaying || player.seekingUs !== null)) return;
  isFramePending = true;
  requestAnimationFrame((nowMs) => {
    isFramePending = false;
    player.tick(Math.min(frameMaxMs, nowMs - (lastFrameMs ?? nowMs)));
    draw(nowMs);
  });
}

const reducedMotion = matchMedia('(prefers-reduced-motion: reduce)');
player.isCalm = reducedMotion.matches;
const preferred = root.dataset['language'] || navigator.language.slice(0, 2);
player.language = isLanguage(preferred) ? preferred : 'en';
const address = new PlayerAddress(player);

reducedMotion.addEventListener('change', ({ matches }) => player.set({ isCalm: matches }));
addEventListener('keydown', (event) => handleKey(player, event));
addEventListener('error', ({ message }) =>
  player.set({ isPlaying: false, seekingUs: null, notice: { text: `${player.words.failed}: ${message}` } }),
);
releaseFocusAfterPointer();
address.follow();
