/**
 * Recognises a version of a hidden function in a file that students get. Such a file may be a server, so it is read and
 * never imported. Pure.
 */
import { textOf } from '../../text/encoding.ts';

interface File {
  readonly path: string;
  readonly content: Buffer;
}

interface Definition {
  /** The name of its first parameter. Empty if there is none, or it is destructured. */
  readonly parameter: string;
  readonly text: string;
}

const testStep = /\bassert\b|\bexpect\(|\.(?:request|eventually)\(/;

/**
 * Whether `file` defines the function `name` of `hidden`. A course's library may well have a `restart` of its own, so
 * the name alone counts only in a file with the same path. Elsewhere the function must also read like a test.
 */
export function definesHidden(file: File, hidden: File, name: string): boolean {
  if (file.content.equals(hidden.content)) return true;
  const definitions = definitionsOf(name, file);
  if (definitions.length === 0) return false;
  if (file.path === hidden.path) return true;
  const [original] = definitionsOf(name, hidden);
  const takesCluster = ({ parameter, text }: Definition): boolean => {
    if (parameter === '') return /^[^(]*\(\s*\{[^)]*\bnodes\b/.test(text);
    if (parameter === original?.parameter) return true;
    const readsNodes = new RegExp(String.raw`\b${parameter}\.nodes\b|\bnodes\b[^=]*\} = ${parameter}\b`);
    return /\b(?:async|await)\b/.test(text) && readsNodes.test(text);
  };
  return definitions.some((one) => takesCluster(one) && testStep.test(one.text));
}

/** Declarations, methods and assigned functions. Each ends before the next statement that starts a line. */
function definitionsOf(name: string, { content }: File): readonly Definition[] {
  const source = textOf(content);
  const literal = RegExp.escape(name);
  const declared = String.raw`\b(?:async\s+function|function|async)\s+['"]?${literal}['"]?\s*\(`;
  const value = String.raw`(?:async\b\s*)?(?:function\b[\w ]*\(|\(|(?=\w+\s*=>))`;
  const assigned = String.raw`(?<![\w$])${literal}['"]?\s*(?::[\w .<>]+=|[:=])\s*${value}`;
  const start = new RegExp(String.raw`(?:${declared}|${assigned})\s*(\w*)`, 'g');
  return [...source.matchAll(start)].map((match) => ({
    parameter: match[1]!,
    text: source.slice(match.index).split(/\n(?=\w)/, 1)[0]!,
  }));
}
