/**
 * The playground's state in its address: `#session=…`, or `#lesson=NAME` with `fixed` and `step`; the moment `at`, in
 * microseconds; and `lang`.
 */
import { Address, linkWith, type Fields } from '../../../reports/browser/address.ts';
import { UsageError } from '../../contract/exit.ts';
import { isLanguage, type Language } from '../../contract/language.ts';
import { errorIn } from '../../contract/messages/index.ts';
import { namesOf } from '../../text/choice.ts';
import { lessons } from '../lessons/index.ts';
import { decodeSession, encodeSession } from '../link.ts';
import { defaultSetup } from '../setupChoices.ts';
import type { Player } from './player.ts';

/** Safari allows 100 changes of the address in ten seconds, which the slider would exceed. */
const restMs = 110;

export class PlayerAddress {
  private readonly player: Player;
  private readonly address = new Address((fields) => void this.show(fields), 'hash');
  /** For an address that names none. */
  private readonly language: Language;
  /** What the address describes; null while the page is following it. */
  private shown: readonly unknown[] | null = null;
  private isWriting = false;

  constructor(player: Player) {
    this.player = player;
    this.language = player.language;
  }

  follow(): void {
    this.address.follow();
  }

  /** Makes the address say what the page shows. A new lesson or session gets its own entry in the browser's history. */
  async update(): Promise<void> {
    const { shown, player } = this;
    const state = stateOf(player);
    if (shown === null || this.isWriting || state.every((part, at) => part === shown[at])) return;
    this.isWriting = true;
    const fields = await fieldsOf(player);
    // Back may have been pressed meanwhile.
    if (this.shown === shown) {
      this.shown = state;
      this.address.record(fields, state[0] !== shown[0]);
    }
    setTimeout(() => {
      this.isWriting = false;
      void this.update();
    }, restMs);
  }

  private async show(fields: URLSearchParams): Promise<void> {
    const { player } = this;
    const language = fields.get('lang') ?? '';
    this.shown = null;
    player.language = isLanguage(language) ? language : this.language;
    try {
      await open(player, fields);
    } catch (error) {
      player.set({
        isPlaying: false,
        notice: { text: `${player.words.badLink}: ${errorIn(error, player.language)}` },
      });
    }
    this.shown = stateOf(player);
  }
}

/** A link changes only if one of these does. While time is playing, it keeps the moment of the last change. */
export function stateOf({ lesson, playground, language, isPlaying, seekingUs }: Player): readonly unknown[] {
  const moment = isPlaying ? null : (seekingUs ?? playground.nowUs);
  return [lesson ?? playground, playground.tape.moves, lesson?.step, moment, language];
}

async function open(player: Player, fields: URLSearchParams): Promise<void> {
  const [session, name] = [fields.get('session'), fields.get('lesson')];
  const [atUs, step] = ['at', 'step'].map((field) => {
    const text = fields.get(field) ?? '';
    return /^\d+$/.test(text) ? Number(text) : undefined;
  });
  if (session !== null) return player.openSession(await decodeSession(session), atUs);
  if (name === null) return player.configure(defaultSetup('raft'));
  const lesson = lessons.find((one) => one.name === name);
  if (lesson === undefined) throw new UsageError(`${player.words.lessonsAre} ${namesOf(lessons)}`);
  player.openLesson(lesson, fields.has('fixed'));
  if (step !== undefined) player.goToStep(Math.max(0, step - 1), atUs);
}

async function fieldsOf({ lesson, playground, language, isPlaying, seekingUs }: Player): Promise<Fields> {
  const fields = {
    lesson: lesson?.lesson.name ?? '',
    fixed: lesson?.isFixed ? '1' : '',
    step: lesson ? String(lesson.step + 1) : '',
    // A lesson's step that is being played starts again.
    at: lesson && isPlaying ? '' : String(seekingUs ?? playground.nowUs),
    lang: language,
  };
  return { ...fields, session: lesson ? '' : await encodeSession(playground.tape) };
}

export async function linkTo(player: Player): Promise<string> {
  return linkWith(await fieldsOf(player), 'hash');
}
