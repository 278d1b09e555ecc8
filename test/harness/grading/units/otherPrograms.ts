/**
 * Two more correct programs for each unit, which were written from its hand-out alone, and the unit's known mistakes planted in them.
 * See programs/README.md.
 */
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { parse } from 'yaml';
import { projectFile } from '../../../../harness/build/projectFile.ts';
import type { Manifest } from '../../../../harness/contract/submission.ts';
import type { Sources } from '../../../../harness/grading/catalogue/edits.ts';
import { edited, unitSources, type UnitProgram } from '../../../../harness/grading/catalogue/unitPrograms.ts';
import { loadRubric } from '../../../../harness/grading/rubrics/select.ts';
import { builtInUnitFolder } from '../../../../harness/grading/units/index.ts';
import { programsOf } from '../calibration/knownMistakes.ts';

const root = projectFile('test/harness/grading/units/programs');

type Language = 'go' | 'javascript' | 'python';

/** By the name of a known mistake: its edits, or why this program cannot make it. */
type Rows = Readonly<Record<string, NonNullable<UnitProgram['edits']> | string>>;

export interface OtherProgram extends UnitProgram {
  readonly language: Language;
  readonly rows: Rows;
}

export function otherPrograms(unit: string): readonly OtherProgram[] {
  return (readdirSync(join(root, unit)) as Language[]).map((language) => {
    const { 'mistakes.yaml': rows, ...own } = filesIn(join(root, unit, language));
    const sources = { ...filesIn(join(root, 'starters', language)), ...manifestFor(unit, language), ...own };
    return { name: language, language, sources, rows: parse(rows!) as Rows };
  });
}

/** Each has the `losses` of the unit's own row. Throws UsageError if an edit misses its text. */
export function mistakesIn(
  unit: string,
  { name: language, sources, rows }: OtherProgram,
): readonly UnitProgram[] {
  return knownMistakes(unit).flatMap(({ name, losses }) => {
    const edits = rows[name]!;
    if (typeof edits === 'string') return [];
    return { name, losses: losses!, sources: edited(sources, edits, `${unit}/${language}: ${name}`) };
  });
}

export function knownMistakes(unit: string): readonly UnitProgram[] {
  return programsOf(unit, loadRubric(unit)).filter(({ edits }) => edits !== undefined);
}

function filesIn(folder: string): Sources {
  const names = existsSync(folder) ? readdirSync(folder) : [];
  return Object.fromEntries(names.map((name) => [name, readFileSync(join(folder, name), 'utf8')]));
}

/** The starter's manifest, with another program in the place of `python3 node.py` and `python3 proxy.py`. */
function manifestFor(unit: string, language: Language): Sources {
  if (language === 'python') return {};
  const starter = JSON.parse(unitSources(builtInUnitFolder(unit), 'starter')['submission.json']!) as Manifest;
  const program = language === 'go' ? ['./store'] : ['node', 'node.mjs'];
  const manifest = {
    ...starter,
    ...(language === 'go' && { build: goBuild }),
    run: [...program, ...starter.run.slice(2)],
    ...(starter.proxy && { proxy: { run: [...program, ...starter.proxy.run.slice(2)] } }),
  };
  return { 'submission.json': JSON.stringify(manifest) };
}

/** Go's own library has HTTP/2 without TLS only since 1.24, so the proxy of `election` takes Debian's golang.org/x/net. */
const goBuild = ['env', 'GO111MODULE=off', 'GOPATH=/usr/share/gocode', 'go', 'build', '-o', 'store'];
