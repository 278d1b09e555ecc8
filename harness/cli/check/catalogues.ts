/** The tables that `check --list` prints, and the sample histories in the help. */
import { guarantees } from '../../contract/guarantee.ts';
import { checkerOf } from '../../verdict/levels.ts';
import { historyFormats } from '../../history/formats/index.ts';
import { specs } from '../../specs/index.ts';

/** The operations of every spec, with their input and output values. */
export function operationsTable(): string {
  const lines = specs.flatMap((spec) => [
    `  ${spec.name}: ${spec.meaning}`,
    ...spec.operations.map(
      ({ f, invoked, answered }) => `    ${f.padEnd(9)} input: ${invoked}; output: ${answered}`,
    ),
  ]);
  return ['Specs (--spec) and their operations:', ...lines].join('\n');
}

/** The formats and their default readings. */
export function formatsTable(): string {
  const lines = historyFormats.flatMap(({ name, meaning, readings }) => [
    `  ${name}: ${meaning}`,
    ...readings.map(
      ({ of, reading }) => `    ${of}: --nil-read ${reading.nilRead} --failed-cas ${reading.failedCas}`,
    ),
  ]);
  return ['Formats (--format) and their defaults:', ...lines].join('\n');
}

/** The guarantees that can be checked, grouping specs that have the same ones. */
export function guaranteesTable(): string {
  const specsOf = new Map<string, string[]>();
  for (const spec of specs) {
    const levels = guarantees.filter((level) => checkerOf(level, { spec }) !== null).join(', ');
    specsOf.set(levels, [...(specsOf.get(levels) ?? []), spec.name]);
  }
  const lines = [...specsOf].flatMap(([levels, names]) => [`  ${names.join(', ')}:`, `    ${levels}`]);
  return ['Guarantees (--guarantee) by spec:', ...lines].join('\n');
}

/** Minimal, complete histories that a user's program can imitate. */
export const sampleHistories: Readonly<Record<string, string>> = {
  'history.jsonl': `{"process":0,"type":"invoke","f":"write","key":"x","value":1}
{"process":0,"type":"ok","f":"write","key":"x","value":1}`,
  'history.csv': `process,op,key,value,output,start,end
0,write,x,1,,1003,1009
1,read,x,,1,1011,1012`,
};

/** The sample histories, for the help. */
export function sampleHistoriesText(): string {
  const indented = Object.entries(sampleHistories).map(
    ([name, text]) => `  ${name}\n${text.replaceAll(/^/gm, '    ')}`,
  );
  return `Record one line per event, or one row per operation (see harness/docs/checking.md):
${indented.join('\n')}`;
}
