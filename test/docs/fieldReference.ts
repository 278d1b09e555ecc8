/** Generates the manual's tables of fields from the descriptions in the JSON schemas. */
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';

interface Schema {
  readonly description?: string;
  readonly required?: readonly string[];
  readonly properties?: Readonly<Record<string, Schema>>;
  readonly definitions?: Readonly<Record<string, Schema>>;
}

function schemaNamed(name: string): Schema {
  return JSON.parse(readFileSync(`harness/contract/schemas/${name}.schema.json`, 'utf8')) as Schema;
}

export function fieldReference(): string {
  const manifest = schemaNamed('submission');
  const rubric = schemaNamed('rubric');
  const item = rubric.definitions!['item']!;
  const overrides = Object.keys(rubric.properties!).filter((name) => name in manifest.properties!);
  const listed = overrides.map((name) => `\`${name}\``).join(', ');
  return [
    section('## submission.json', manifest),
    section('### api', manifest.properties!['api']!),
    section('### An operation', manifest.definitions!['operation']!),
    section('### pace', manifest.properties!['pace']!),
    section('### Random runs', manifest.properties!['random']!),
    section('## Rubric', rubric, overrides),
    `\nA rubric may also override these fields of every \`submission.json\`: ${listed}.\n`,
    section('### An item', item),
    section('### random', item.properties!['random']!),
    section('### conditions', rubric.definitions!['conditions']!),
    section('### sizes', rubric.definitions!['conditions']!.properties!['sizes']!),
    section('### A promise', rubric.definitions!['promise']!),
  ].join('');
}

function section(heading: string, schema: Schema, omitted: readonly string[] = []): string {
  const fields = Object.entries(schema.properties!).filter(([name]) => !omitted.includes(name));
  const rows = fields.map(([name, { description }]) => {
    assert(description !== undefined, `the schema does not describe the field '${name}'`);
    const note = schema.required?.includes(name) === true ? ' Required.' : '';
    return `|\`${name}\`|${description}${note}|\n`;
  });
  return `\n${heading}\n\n|Field|Meaning|\n|---|---|\n${rows.join('')}`;
}
