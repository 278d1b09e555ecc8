/**
 * The page's address: `#lesson=NAME`, optionally with `&fixed`, or `#session=…`; and `lang=es`. It follows the page, so that a
 * reload keeps the session, and the browser's Back button returns to the previous one.
 */
import { UsageError } from '../../contract/exit.ts';
import { isLanguage } from '../../contract/language.ts';
import { errorIn } from '../../contract/messages/index.ts';
import { namesOf } from '../../text/choice.ts';
import { lessons } from '../lessons/index.ts';
import { decodeSession, encodeSession } from '../link.ts';
import { defaultSetup } from '../setupChoices.ts';
import type { Player } from './player.ts';

export class Address {
  private readonly player: Player;
  /** What the address describes; null while the page is following it. */
  private shown: readonly unknown[] | null = null;
  /** Encoding is asynchronous, and the entries must stay in order. */
  private written: Promise<void> = Promise.resolve();

  constructor(player: Player) {
    this.player = player;
  }

  /** Makes the page show what the address says. */
  async follow(): Promise<void> {
    const { player } = this;
    this.shown = null;
    try {
      await open(player, new URLSearchParams(location.hash.slice(1)));
    } catch (error) {
      player.set({
        isPlaying: false,
        notice: { text: `${player.words.badLink}: ${errorIn(error, player.language)}` },
      });
    }
    this.shown = this.state;
  }

  /** Makes the address say what the page shows. A new lesson or session gets its own entry in the browser's history. */
  update(): void {
    const { shown, state } = this;
    if (shown === null || state.every((part, at) => part === shown[at])) return;
    this.shown = state;
    const fragment = fragmentOf(this.player);
    const method = state[0] === shown[0] ? 'replaceState' : 'pushState';
    const write = async (): Promise<void> => history[method](null, '', await fragment);
    this.written = this.written.then(write, write);
  }

  /** Without the time, because browsers limit how often the address may change. */
  private get state(): readonly unknown[] {
    const { lesson, playground, language, isPlaying } = this.player;
    return [lesson ?? playground, playground.tape.moves, playground.run.isOver, language, isPlaying];
  }
}

async function open(player: Player, params: URLSearchParams): Promise<void> {
  const [language, session, name] = [params.get('lang'), params.get('session'), params.get('lesson')];
  if (language !== null && isLanguage(language)) player.language = language;
  if (session !== null) return player.openSession(await decodeSession(session));
  if (name === null) return player.configure(defaultSetup('raft'));
  const lesson = lessons.find((one) => one.name === name);
  if (lesson === undefined) throw new UsageError(`${player.words.lessonsAre} ${namesOf(lessons)}`);
  player.openLesson(lesson, params.has('fixed'));
}

async function fragmentOf({ lesson, playground, language }: Player): Promise<string> {
  if (lesson === null) return `#session=${await encodeSession(playground.tape)}&lang=${language}`;
  return `#lesson=${lesson.lesson.name}${lesson.isFixed ? '&fixed' : ''}&lang=${language}`;
}

export async function linkTo({ playground }: Player): Promise<string> {
  return new URL(`#session=${await encodeSession(playground.session)}`, location.href).href;
}
