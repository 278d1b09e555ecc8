/** The page's address: `#lesson=NAME`, optionally with `&fixed`, or `#session=…`; and `lang=es`. */
import { messageOf, UsageError } from '../../contract/exit.ts';
import { namesOf } from '../../text/choice.ts';
import { lessons } from '../lessons/index.ts';
import { decodeSession, encodeSession } from '../link.ts';
import type { Player } from './player.ts';

export async function followAddress(player: Player): Promise<void> {
  const params = new URLSearchParams(location.hash.slice(1));
  const [language, session, name] = [params.get('lang'), params.get('session'), params.get('lesson')];
  if (language === 'en' || language === 'es') player.language = language;
  try {
    if (session !== null) return player.openSession(await decodeSession(session));
    if (name === null) return player.set({ isPlaying: !player.isCalm });
    const lesson = lessons.find((one) => one.name === name);
    if (lesson === undefined) throw new UsageError(`the lessons are ${namesOf(lessons)}`);
    player.openLesson(lesson, params.has('fixed'));
  } catch (error) {
    player.set({ isPlaying: false, notice: { text: `${player.words.badLink}: ${messageOf(error)}` } });
  }
}

/** Keeps the address on the open lesson, so that it can be copied or reloaded. */
export function showLessonInAddress({ lesson, language }: Player): void {
  if (lesson !== null)
    history.replaceState(
      null,
      '',
      `#lesson=${lesson.lesson.name}${lesson.isFixed ? '&fixed' : ''}&lang=${language}`,
    );
  else if (location.hash.startsWith('#lesson=')) history.replaceState(null, '', `#lang=${language}`);
}

export async function linkTo({ playground }: Player): Promise<string> {
  return new URL(`#session=${await encodeSession(playground.session)}`, location.href).href;
}
