/** Both directions: what a newer toolchain may repair is withheld, and a mistake on every version is not. */
import assert from 'node:assert/strict';
import { mkdtempSync } from 'node:fs';
import { join } from 'node:path';
import type { ItemGrade, ToolName } from '../../../../harness/contract/grading.ts';
import { FailedProgram } from '../../../../harness/grading/blame/failedProgram.ts';
import { withholdDoubtful } from '../../../../harness/grading/blame/lostPoints.ts';
import { writeFiles } from '../../../../harness/grading/rubrics/teacherFiles.ts';
import {
  blockedItem,
  gradeOfItem,
  unimplementedItem,
} from '../../../../harness/grading/scoring/itemGrade.ts';
import { temporaryFolder } from '../../../e2e/folder.ts';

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
  const item = (id: string) => ({ id, title: id, points: 1 });
  const trial = { name: 'test', repeat: '', seconds: 0 };
  const failed = gradeOfItem(item('failed'), [{ ...trial, outcome: 'violated', evidence: 'run' }], 1);
  const blocked = blockedItem(item('blocked'), failed);
  const absent = unimplementedItem(item('absent'), 'not offered');
  const passed = gradeOfItem(item('passed'), [{ ...trial, outcome: 'held' }], 1);
  const items = [
    failed,
    blocked,
    blockedItem(item('next'), blocked),
    passed,
    absent,
    blockedItem(item('last'), absent),
  ];

  function judged(
    name: ToolName,
    files: Readonly<Record<string, string>>,
    printed: string,
    { isStated = false, isSandboxed = true, version = versions[name] } = {},
  ): readonly ItemGrade[] {
    const out = mkdtempSync(join(folder(), 'out-'));
    writeFiles(out, { ...files, 'run/nodes/n2/stderr.log': printed });
    const program = new FailedProgram(out, { run: ['./start'] });
    const programs = new Map([
      [undefined, { program, tools: [{ name, version, description: '', isStated }] }],
    ]);
    return withholdDoubtful(items, { rubric: { title: '', items }, programs }, { out, isSandboxed });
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
      assert.deepEqual(judged(name, files, printed, { isStated: true }), items);
    });

  it('stay lost on a version that has the feature', () => {
    assert.deepEqual(judged('node', {}, badTypeScript, { version: '24.1.0' }), items);
    assert.deepEqual(
      judged('node', { 'a.js': 'union' }, 'a.union is not a function', { version: '22.0.0' }),
      items,
    );
  });

  it('are withheld only where a trial lost them, or blocked them', () => {
    const statuses = judged('go', { 'go.mod': 'go 1.22' }, '').map(({ status }) => status);
    assert.deepEqual(statuses, ['withheld', 'withheld', 'withheld', 'passed', 'failed', 'blocked']);
  });

  it('are withheld for a rename between the mounts of a sandbox', () => {
    const printed = 'OSError: [Errno 18] Invalid cross-device link';
    assert.equal(judged('python', {}, printed)[0]!.cause?.kind, 'rename');
    assert.deepEqual(judged('python', {}, printed, { isSandboxed: false }), items);
  });
});
