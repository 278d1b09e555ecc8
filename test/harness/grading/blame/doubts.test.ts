/** Both directions: what a newer toolchain may repair is withheld, and a mistake on every version is not. */
import assert from 'node:assert/strict';
import { mkdtempSync } from 'node:fs';
import { join } from 'node:path';
import type { Doubt, GradedTrial, Rubric, ToolName } from '../../../../harness/contract/grading.ts';
import { doubtsAbout } from '../../../../harness/grading/blame/doubts.ts';
import { FailedProgram } from '../../../../harness/grading/blame/failedProgram.ts';
import { writeFiles } from '../../../../harness/grading/rubrics/teacherFiles.ts';
import { unimplementedItem } from '../../../../harness/grading/scoring/itemGrade.ts';
import { temporaryFolder } from '../../../e2e/folder.ts';
import { item } from '../items.ts';
import { gradesFrom, neededRecords, paperOf } from '../scoring/marked.ts';

const versions = { python: '3.11.2', node: '20.19.0', go: '1.19.8', java: '17.0.9', rust: '1.63.0' };

/** Without `needs`, the points stay lost. */
const declarations: readonly (readonly [ToolName, file: string, text: string, needs?: string])[] = [
  ['python', 'pyproject.toml', 'requires-python = "<4, >=3.14"', 'Python 3.14'],
  ['python', 'pyproject.toml', 'requires-python = ">=3.9,<3.15"'],
  ['python', 'pyproject.toml', 'requires-python = "!=3.12.*"'],
  ['python', '.python-version', '3.12.1', 'Python 3.12'],
  ['python', '.python-version', '3.11.9'],
  ['python', '.nvmrc', '24'],
  ['node', 'package.json', '{"engines": {"npm": "9", "node": ">=22"}}', 'Node.js 22'],
  ['node', 'package.json', '{"engines": {"node": ">=22 || ^20.9"}}'],
  ['node', 'node_modules/a/package.json', '{"engines": {"node": ">=22"}}'],
  ['node', '.tool-versions', 'python 3.9.1\nnodejs 24.1.0', 'Node.js 24.1'],
  ['go', 'go.mod', 'module a\n\ngo 1.24.0', 'Go 1.24'],
  ['go', 'go.mod', 'module a\n\ngo 1.9'],
  ['java', 'pom.xml', '<maven.compiler.release>21</maven.compiler.release>', 'Java 21'],
  ['java', 'pom.xml', '<source>1.8</source>'],
  ['rust', 'Cargo.toml', 'rust-version = "1.80"', 'Rust 1.80'],
];

const noMethod = (name: string): string =>
  `  symbol:   method ${name}()\n  location: variable log of type List<String>`;
const noClock = (line: string): string => `${line}\n    ^^^^^\nNameError: name 'Clock' is not defined`;
const badTypeScript = 'a.ts:1\nconst a: number;\n      ^\n\nSyntaxError: Missing initializer';

const failures: readonly (readonly [ToolName, source: string, printed: string, needs?: string])[] = [
  ['python', 'uuid7', "module 'uuid' has no attribute 'uuid7'", 'Python 3.14'],
  ['python', '', "module 'uuid' has no attribute 'uuid7'"],
  ['python', 'uuid9', "module 'uuid' has no attribute 'uuid9'"],
  ['python', 'walk', "'PosixPath' object has no attribute 'walk'", 'Python 3.12'],
  ['python', 'push', "'list' object has no attribute 'push'"],
  [
    'python',
    'delete_on_close',
    "NamedTemporaryFile() got an unexpected keyword argument 'delete_on_close'",
    'Python 3.12',
  ],
  ['python', '', "SyntaxError: f-string: unmatched '['", 'Python 3.12'],
  ['python', '', 'type Term = int\n     ^^^^\nSyntaxError: invalid syntax', 'Python 3.12'],
  ['python', '', 'x = f"{1 +\n    ^\nSyntaxError: unterminated string literal', 'Python 3.12'],
  ['python', '', 'x = f"{term}\n    ^\nSyntaxError: unterminated string literal'],
  [
    'python',
    '',
    'except OSError, KeyError: pass\n  ^^^\nSyntaxError: multiple exception types',
    'Python 3.14',
  ],
  ['python', '', 'x = t"a{1}"\n     ^^^^^^\nSyntaxError: invalid syntax', 'Python 3.14'],
  ['python', '', 'match x\n      ^\nSyntaxError: invalid syntax'],
  ['python', '', 'except OSError, e:\n  ^^^\nSyntaxError: multiple exception types must be parenthesized'],
  ['python', 'class Clock:', noClock('def merge(self, other: Clock):'), 'Python 3.14'],
  ['python', 'class Clock:', noClock('clocks = {1: Clock()}')],
  ['node', 'union', 'TypeError: known.union is not a function', 'Node.js 22'],
  ['node', 'send', 'TypeError: res.send is not a function'],
  ['node', 'class Storage {', 'ReferenceError: Storage is not defined'],
  ['node', 'unoin', 'TypeError: known.unoin is not a function'],
  ['node', 'map', 'TypeError: items.values(...).map is not a function', 'Node.js 22'],
  ['node', 'map', 'TypeError: items.map is not a function'],
  ['node', 'node:sqlite', 'No such built-in module: node:sqlite', 'Node.js 22'],
  ['node', '', badTypeScript, 'Node.js 22.18'],
  ['go', 'slices', 'package slices is not in GOROOT', 'Go 1.21'],
  ['go', 'PathValue', '(type *http.Request has no field or method PathValue)', 'Go 1.22'],
  ['go', '', 'cannot range over len(a) (value of type int)', 'Go 1.22'],
  ['go', '', 'cannot range over f (variable of type func(y func(int) bool))', 'Go 1.23'],
  ['go', 'Printn', 'undefined: fmt.Printn'],
  ['java', 'getLast', noMethod('getLast'), 'Java 21'],
  ['java', '', "error: ')' expected\nif (o instanceof Batch(List<String> keys)) {", 'Java 21'],
  ['java', '', "error: ')' expected\nif (o instanceof Batch batch {"],
  ['java', '', "error: '_' used as an identifier", 'Java 22'],
  ['java', '', "error: '.' expected\nimport module java.base;", 'Java 25'],
  ['java', 'length', noMethod('length')],
  ['rust', '', 'error[E0658]: `let...else` statements are unstable', 'Rust > 1.63.0'],
];

describe('the points that a program lost', () => {
  const folder = temporaryFolder();
  const tests = ['write-and-read'];
  const absent = item('absent', { tests });
  const items = [
    item('failed', { tests }),
    item('blocked', { tests, requires: ['failed'] }),
    item('next', { tests, requires: ['blocked'] }),
    item('passed', { tests }),
    absent,
    item('last', { tests, requires: ['absent'] }),
  ];
  const violation: GradedTrial = {
    name: 'write-and-read',
    outcome: 'violated',
    evidence: 'run',
    repeat: '',
    seconds: 0,
  };

  /** Without their trials. */
  function gradesWith(doubts: readonly Doubt[], toolchain: Rubric['toolchain'] = {}) {
    const whole = paperOf({ title: '', items, toolchain });
    const paper = {
      ...whole,
      plans: new Map(whole.plans).set(absent.id, unimplementedItem(absent, 'not offered')),
    };
    const records = neededRecords(paper, (id) =>
      id.item === 'failed' ? { ...violation, doubts } : { doubts },
    );
    return gradesFrom(paper, records).map(({ trials: _, ...grade }) => grade);
  }
  const undoubted = gradesWith([]);

  function judged(
    name: ToolName,
    files: Readonly<Record<string, string>>,
    printed: string,
    { isStated = false, isSandboxed = true, version = versions[name] } = {},
  ): typeof undoubted {
    const out = mkdtempSync(join(folder(), 'out-'));
    writeFiles(out, { ...files, 'run/nodes/n2/stderr.log': printed });
    const program = new FailedProgram(out, { run: ['./start'] });
    // The trial may be from a grading whose rubric stated no version yet.
    const tools = [{ name, version, description: '', isStated: false }];
    const doubts = doubtsAbout(violation, { program, tools }, { out, isSandboxed });
    return gradesWith(doubts, isStated ? { [name]: version.split('.', 2).join('.') } : {});
  }

  const rows = [
    ...declarations.map(([name, file, text, needs]) => ({
      name,
      files: { [file]: text },
      printed: '',
      needs,
    })),
    ...failures.map(([name, source, printed, needs]) => ({
      name,
      files: { 'a.sh': source },
      printed,
      needs,
    })),
  ];
  for (const { name, files, printed, needs } of rows)
    it(`${needs === undefined ? 'stay lost' : `await ${needs}`} with ${JSON.stringify([files, printed])}`, () => {
      assert.equal(judged(name, files, printed)[0]!.cause?.name, needs);
      assert.deepEqual(judged(name, files, printed, { isStated: true }), undoubted);
    });

  it('stay lost on a version that has the feature', () => {
    assert.deepEqual(judged('node', {}, badTypeScript, { version: '24.1.0' }), undoubted);
    assert.deepEqual(
      judged('node', { 'a.js': 'union' }, 'a.union is not a function', { version: '22.0.0' }),
      undoubted,
    );
  });

  it('are withheld only where a trial lost them, or blocked them', () => {
    const statuses = judged('go', { 'go.mod': 'go 1.22' }, '').map(({ status }) => status);
    assert.deepEqual(statuses, ['withheld', 'withheld', 'withheld', 'passed', 'failed', 'blocked']);
  });

  it('are withheld for a rename between the mounts of a sandbox', () => {
    const printed = 'OSError: [Errno 18] Invalid cross-device link';
    assert.equal(judged('python', {}, printed)[0]!.cause?.kind, 'rename');
    assert.deepEqual(judged('python', {}, printed, { isSandboxed: false }), undoubted);
  });

  it("stay lost for words about a rename that are the program's own", () => {
    for (const line of ['files stay in the data folder, to avoid EXDEV', 'no invalid cross-device link here'])
      assert.deepEqual(judged('python', { 'a.py': `print("${line}")` }, line), undoubted);
  });

  it('are withheld for a failed rename although the program knows of such errors', () => {
    const files = { 'a.js': '// Mind EXDEV, the cross-device link.' };
    const printed = "Error: EXDEV: cross-device link not permitted, rename '/tmp/a' -> 'a'";
    assert.equal(judged('node', files, printed)[0]!.cause?.kind, 'rename');
  });
});
