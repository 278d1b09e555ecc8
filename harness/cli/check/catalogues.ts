/** What `check --help` shows: everything that has a name, from the registries. */
import { guarantees } from '../../../nodes/kernel/model.ts';
import { checkerOf } from '../../verdict/levels.ts';
import { historyFormats } from '../../history/formats/index.ts';
import { specs } from '../../specs/index.ts';

/** What every spec calls its operations, and the forms of their values. */
export function operationsTable(): string {
  const lines = specs.flatMap((spec) => [
    `  ${spec.name}: ${spec.meaning}`,
    ...spec.operations.map(
      ({ f, invoked, answered }) => `    ${f.padEnd(9)} value: ${invoked}; answer: ${answered}`,
    ),
  ]);
  return ['Specs, their operations (f) and values:', ...lines].join('\n');
}

/** The formats, and how each is read unless a flag says otherwise. */
export function formatsTable(): string {
  const lines = historyFormats.flatMap(({ name, meaning, readings }) => [
    `  ${name}: ${meaning}`,
    ...readings.map(
      ({ of, reading }) => `    ${of}: --nil-read ${reading.nilRead} --failed-cas ${reading.failedCas}`,
    ),
  ]);
  return ['Formats, and the flags that they imply:', ...lines].join('\n');
}

/** The levels that can be judged; specs that have the same ones together. */
export function guaranteesTable(): string {
  const specsOf = new Map<string, string[]>();
  for (const spec of specs) {
    const levels = guarantees.filter((level) => checkerOf(level, { spec }) !== null).join(', ');
    specsOf.set(levels, [...(specsOf.get(levels) ?? []), spec.name]);
  }
  const lines = [...specsOf].flatMap(([levels, names]) => [`  ${names.join(', ')}:`, `    ${levels}`]);
  return ['Guarantees (--guarantee) by spec, and strongest, which asks what held at all:', ...lines].join(
    '\n',
  );
}

/** Files as a program of one's own may write them: each is a whole history. */
export const ownHistories: Readonly<Record<string, string>> = {
  'history.jsonl': `{"process":0,"type":"invoke","f":"write","key":"x","value":1}
{"process":0,"type":"ok","f":"write","key":"x","value":1}`,
  'history.csv': `process,op,key,value,output,start,end
0,write,x,1,,1003,1009
1,read,x,,1,1011,1012`,
};

/** What to write for those who come with nothing but a program. */
export function ownHistoriesText(): string {
  const indented = Object.entries(ownHistories).map(
    ([name, text]) => `  ${name}\n${text.replaceAll(/^/gm, '    ')}`,
  );
  return `A history of your own has a line for each event, or one for each operation (harness/history/formats/README.md):
${indented.join('\n')}`;
}
