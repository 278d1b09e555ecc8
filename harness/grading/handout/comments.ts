/** A starter has its instructions in every language, as comment lines such as `# en: …` and `// es: …`. */
import { languageCodes } from '../../contract/language.ts';

const taggedLine = new RegExp(`^([ \\t]*(?:#|//) )(${languageCodes.join('|')}): (.*\\r?\\n?)`, 'gm');
const taggedComment = new RegExp(`(?:${taggedLine.source})+`, 'gm');

/** Keeps the lines of one language, without their tags. A comment that lacks it keeps its first language. */
export function withCommentsIn(source: string, language: string): string {
  return source.replaceAll(taggedComment, (comment) => {
    const codes = [...comment.matchAll(taggedLine)].map(([, , code]) => code);
    const kept = codes.includes(language) ? language : codes[0];
    return comment.replaceAll(taggedLine, (_, start: string, code: string, text: string) =>
      code === kept ? start + text : '',
    );
  });
}
