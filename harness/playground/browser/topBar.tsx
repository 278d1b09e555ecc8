/** The title, the choice of lesson and language, sharing and saving, and the current notice. */
import type { JSX } from 'preact';
import { useEffect, useMemo, useRef, useState } from 'preact/hooks';
import { visible } from '../../../reports/data/text.ts';
import type { Language } from '../../contract/language.ts';
import { lessons } from '../lessons/index.ts';
import { scenarioFileOf } from '../scenarioFile.ts';
import { linkTo, stateOf } from './address.ts';
import { Button, Select } from './controls.tsx';
import type { Notice, Player, PlayerProps } from './player.ts';

const languageNames: Readonly<Record<Language, string>> = { en: 'English', es: 'Español' };

export function TopBar({ player }: PlayerProps): JSX.Element {
  const { words, language, lesson, notice } = player;
  const titles = new Map(lessons.map(({ name, title }, at) => [name, `${at + 1}. ${title[language]}`]));
  const open = (name: string): void => {
    const chosen = lessons.find((one) => one.name === name);
    if (chosen === undefined) player.takeOver();
    else player.openLesson(chosen, false);
  };
  return (
    <div class="top line">
      <h1>{words.title}</h1>
      <Select
        label={words.lesson}
        value={lesson?.lesson.name ?? ''}
        values={['', ...titles.keys()]}
        nameOf={(name) => titles.get(name) ?? (lesson ? words.leaveLesson : words.chooseLesson)}
        onChange={open}
      />
      <span class="export line">
        <Button onClick={() => share(player)}>{words.share}</Button>
        <Button onClick={() => save(player)}>{words.save}</Button>
      </span>
      <Select<Language>
        class="language"
        label={words.language}
        value={language}
        values={['en', 'es']}
        nameOf={(one) => languageNames[one]}
        onChange={(chosen) => player.set({ language: chosen })}
      />
      {notice && <NoticeBar player={player} notice={notice} />}
    </div>
  );
}

function NoticeBar({ player, notice }: PlayerProps & { readonly notice: Notice }): JSX.Element {
  const { words } = player;
  const link = useLink(player);
  const copied = notice.hasLink ? link : notice.copy;
  const bar = useRef<HTMLParagraphElement>(null);
  useEffect(() => {
    bar.current?.scrollIntoView({ block: 'nearest' });
  }, [notice]);
  return (
    <p class="notice warning line" role="alert" ref={bar}>
      <span>{visible(notice.text, 400)}</span>
      {copied !== undefined && (
        <>
          <input
            readOnly
            aria-label={notice.text}
            value={copied}
            onFocus={({ currentTarget }) => currentTarget.select()}
          />
          {isSecureContext && <Button onClick={() => copy(player, notice, copied)}>{words.copy}</Button>}
        </>
      )}
      <Button onClick={() => player.set({ notice: null })}>{words.close}</Button>
    </p>
  );
}

/** The link to what the page shows. It is empty while it is being encoded, and never an earlier one. */
function useLink(player: Player): string {
  const [, redraw] = useState<object>();
  return useMemo(() => {
    const link = { text: '' };
    void linkTo(player).then((text) => redraw(Object.assign(link, { text })));
    return link;
  }, stateOf(player)).text;
}

function share(player: Player): void {
  const text = location.protocol === 'file:' ? player.words.sharedFile : player.words.shared;
  player.set({ isPlaying: false, notice: { text, hasLink: true } });
}

function save(player: Player): void {
  const json = `${JSON.stringify(scenarioFileOf(player.playground), null, 2)}\n`;
  const anchor = document.createElement('a');
  anchor.href = `data:application/json,${encodeURIComponent(json)}`;
  anchor.download = 'scenario.json';
  anchor.click();
  const flag = player.language === 'en' ? '' : ` --language ${player.language}`;
  player.set({
    isPlaying: false,
    notice: {
      text: player.words.saved,
      copy: `npx --no-install ordeal sim --replay ${anchor.download}${flag}`,
    },
  });
}

function copy(player: Player, notice: Notice, text: string): void {
  const say = (outcome: string) => (): void => player.set({ notice: { ...notice, text: outcome } });
  navigator.clipboard.writeText(text).then(say(player.words.copied), say(player.words.notCopied));
}
