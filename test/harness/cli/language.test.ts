import assert from 'node:assert/strict';
import { Command } from 'commander';
import { commandNamed, commandNames } from '../../../harness/cli/commands.ts';
import { rewriteHelp, translated, translatedPage } from '../../../harness/cli/help/translate.ts';
import { commandFirst, withLanguage } from '../../../harness/cli/language.ts';
import { stylesEs } from '../../../harness/cli/grade/stylesEs.ts';
import { descriptionOf, topics, wholeList } from '../../../harness/cli/list.ts';
import { listWords, type ListWords } from '../../../harness/cli/listWords.ts';
import { families } from '../../../harness/grading/catalogue/index.ts';
import { workloadTable } from '../../../harness/engine/workloadSupport.ts';
import { objectCheckers } from '../../../harness/checkers/objects/index.ts';
import { specs } from '../../../harness/specs/index.ts';
import { models } from '../../../nodes/index.ts';
import { checkName } from '../../../reports/story/checkNames.ts';
import { invariantName } from '../../../reports/story/invariantNames.ts';
import { assertSpanish } from './spanish.ts';

const familyOf = (command: Command): Command[] => [command, ...command.commands.flatMap(familyOf)];

/** Commands to type, sample data, paths and lists of names are the same in every language. */
const literal = /^(.*npm run .*|Manual: \S+|\S+ \[?@?[A-Z]{3}.*|(\S+, )*\S*(?<!:))$/;

/** The texts of a command's help that have no Spanish. */
function untranslatedIn(command: Command): readonly string[] {
  const missing: string[] = [];
  const note = (text: string): void => void missing.push(text);
  const pages: string[] = [];
  rewriteHelp(command, (text) => translated(text, 'es', note));
  command.configureOutput({ writeOut: (page) => pages.push(page) }).outputHelp();
  for (const closingNotes of pages.slice(1)) translatedPage(closingNotes, 'es', note);
  return missing.filter((text) => !literal.test(text));
}

describe('--language', () => {
  for (const name of commandNames)
    it(`is a flag of ${name}, whose help has Spanish for every text`, async () => {
      for (const command of familyOf(await commandNamed(name))) {
        assert(command.options.some(({ long }) => long === '--language'));
        assert.deepEqual(untranslatedIn(command), [], 'add these to the tables in harness/cli/help');
      }
    });

  it('misses the Spanish of a new flag, default or note', () => {
    const command = new Command('x')
      .option('--a', 'a flag (default: a value)')
      .addHelpText('after', 'A note');
    assert.deepEqual(untranslatedIn(command), ['a flag', 'a value', 'A note']);
  });

  for (const line of [
    '--language es a b c',
    '--language=es a b c',
    'a b --language es c',
    'a b c --language es',
  ])
    it(`reaches the subcommand in: ${line}`, () => {
      const last = new Command('c');
      const first = new Command('a').enablePositionalOptions().addCommand(new Command('b').addCommand(last));
      withLanguage(first).parse(commandFirst(line.split(' ')).slice(1), { from: 'user' });
      assert.equal(last.getOptionValue('language'), 'es');
    });

  it("translates the parser's complaint, but not what was typed", async () => {
    let complaint = '';
    const command = (await commandNamed('init')).exitOverride();
    command.configureOutput({ outputError: (text) => (complaint = translatedPage(text, 'es')) });
    assert.throws(() => command.parse(['--nodes', 'none'], { from: 'user' }));
    assert.match(complaint, /no admite el valor 'none'\. Se esperaba un número entero entre 1 y \d+\.\n$/);
  });
});

describe('Spanish', () => {
  it('covers every line of list', async () => {
    const everything = async (words: ListWords): Promise<string> => {
      const details = Object.keys(topics).map((topic) => descriptionOf(topic, words));
      return (await Promise.all([wholeList(words), ...details])).join('\n');
    };
    const spanish = await everything(listWords.es);
    const english = new Set((await everything(listWords.en)).split('\n'));
    const prose = / [a-z]+ [a-z]+ /;
    assert.deepEqual(
      spanish.split('\n').filter((line) => english.has(line) && prose.test(line)),
      [],
    );
    // A database's documentation is quoted as it is.
    assertSpanish(spanish.replaceAll(/[“«].*?[”»]/g, ''));
  });

  it('names every built-in check that a headline can have', () => {
    const ofModels = workloadTable(models).flatMap(({ judged }) => judged);
    const ofSpecs = specs.flatMap((spec) => objectCheckers(spec)).map(({ name }) => name);
    assert.deepEqual(
      [...ofModels, ...ofSpecs].filter((check) => checkName(check, 'es') === check),
      [],
    );
  });

  it('names every invariant of the models', () => {
    const kinds = models.flatMap(({ invariants }) => invariants.map(({ name }) => name));
    assert.deepEqual(
      kinds.filter((kind) => invariantName(kind, 'es') === kind),
      [],
    );
  });

  it('covers exactly the styles that calibrate grades', () => {
    const names = families.flatMap(({ styles }) => styles.map(({ name }) => name));
    assert.deepEqual(new Set(Object.keys(stylesEs)), new Set(names));
  });
});
