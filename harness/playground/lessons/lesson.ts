/** A lesson is a session that a script plays, in steps that each have a text. It is shown twice: as it goes wrong, and fixed. */
import type { ByLanguage } from '../../contract/language.ts';
import type { Session, Setup } from '../../campaign/session/session.ts';

/** Plain text, in which `backticks` mark code. */
export type Text = ByLanguage<string>;

export interface Fix {
  readonly label: Text;
  apply(setup: Setup): Setup;
}

export interface Lesson {
  /** As in the link `#lesson=stale-read`. */
  readonly name: string;
  readonly title: Text;
  /** The question that it answers. */
  readonly question: Text;
  /** The change of setup that fixes it, and its name on a button: `reads=read-index`. */
  readonly fix: Fix;
  readonly setup: Setup;
}

export interface RecordedLesson {
  readonly session: Session;
  /** Each text is shown while its step plays, and until the next one starts. The last step ends with the session. */
  readonly steps: readonly { readonly text: Text; readonly endUs: number }[];
  /** Shown after the last step. */
  readonly conclusion: Text;
}
