/** Lays out untrusted JSON as rows of names and values. Its depth, length and number of rows are bounded. */
import type { JSX } from 'preact';
import type { Json, JsonObject } from '../../harness/base/json.ts';
import { truncated } from '../data/text.ts';
import { useWords } from '../page/language.ts';

/** A list or object that fits in this many characters stays on one line. */
const lineLengthMax = 60;
const valueLengthMax = 200;
const depthMax = 4;
const rowsMax = 40;

export const fieldsStyle = `
.fields{margin:0;font:12px/1.45 ui-monospace,SFMono-Regular,Menlo,Consolas,"Liberation Mono",monospace;overflow-wrap:anywhere}
.fields dt{float:left;margin-right:1ch;color:var(--muted)}
.fields dd{margin:0}
.fields>div{display:flow-root}
.fields .fields{clear:left;padding-left:1.5ch;border-left:1px solid var(--line)}
.fields .changed>dt,.fields .changed>dd:not(:has(dl)){color:var(--ink);font-weight:700}`;

/** One line, such as `{value: 5, clock: {1: 2}}`. A string keeps its quotes unless it is a plain word. */
export function oneLine(json: Json, lengthMax: number = valueLengthMax): string {
  let text = '';
  const write = (value: Json): void => {
    if (typeof value !== 'object' || value === null) {
      text += isWord(value) ? value : JSON.stringify(value);
      return;
    }
    const isList = Array.isArray(value);
    text += isList ? '[' : '{';
    for (const [at, [name, child]] of entriesOf(value).entries()) {
      if (text.length > lengthMax) return;
      text += `${at === 0 ? '' : ', '}${isList ? '' : `${name}: `}`;
      write(child);
    }
    text += isList ? ']' : '}';
  };
  write(json);
  return truncated(text, lengthMax);
}

function isWord(value: Json): value is string {
  return typeof value === 'string' && /^(?!(?:null|true|false)$)[a-z][\w-]*$/i.test(value);
}

export function entriesOf(json: Json | undefined): readonly (readonly [string, Json])[] {
  return typeof json === 'object' && json !== null ? Object.entries<Json>(json as JsonObject) : [];
}

interface FieldsProps {
  readonly json: Json;
  /** Fields that differ from this earlier value are bold. */
  readonly before?: Json | undefined;
}

export function Fields({ json, before }: FieldsProps): JSX.Element {
  const more = useWords({ en: 'more', es: 'más' });
  let rowsLeft = rowsMax;
  const list = (value: Json, earlier: Json | undefined, depth: number): JSX.Element => {
    const entries = entriesOf(value);
    const shown = entries.slice(0, Math.max(0, rowsLeft));
    // A level takes its rows first, so that one large field cannot hide its siblings.
    rowsLeft -= shown.length;
    const earlierFields = new Map(entriesOf(earlier));
    return (
      <dl class="fields">
        {shown.map(([name, child]) => {
          const text = oneLine(child);
          const was = earlierFields.get(name);
          const isChanged = earlier !== undefined && (was === undefined || oneLine(was) !== text);
          const isNested = text.length > lineLengthMax && depth < depthMax && rowsLeft > 0 && hasRows(child);
          return (
            <div key={name} class={isChanged ? 'changed' : undefined}>
              <dt>{truncated(name, 60)}:</dt>
              <dd>{isNested ? list(child, was, depth + 1) : text}</dd>
            </div>
          );
        })}
        {shown.length < entries.length && (
          <div>
            <dt>…</dt>
            <dd>
              {entries.length - shown.length} {more}
            </dd>
          </div>
        )}
      </dl>
    );
  };
  return hasRows(json) ? (
    list(json, before, 1)
  ) : (
    <div class="fields">{oneLine(json, 5 * valueLengthMax)}</div>
  );
}

/** A list of numbers or strings reads better as wrapped text. */
function hasRows(json: Json): boolean {
  return entriesOf(json).some(([, child]) => !Array.isArray(json) || typeof child === 'object');
}
