/** Grades a right and a broken submission for each common build tool, in the sandbox. Nothing is downloaded. */
import assert from 'node:assert/strict';
import { existsSync, readFileSync, realpathSync, symlinkSync } from 'node:fs';
import { join } from 'node:path';
import type { ItemGrade } from '../../../../harness/contract/grading.ts';
import { grade } from '../../../../harness/grading/grade.ts';
import { itLong, itLongUnless } from '../../../depth.ts';
import { temporaryFolder } from '../../../e2e/folder.ts';
import { missingProgram, needs } from '../../../programs.ts';
import { needsSandbox } from '../../runtime/sandbox/needsSandbox.ts';
import { filesIn } from '../submissions/filesIn.ts';

interface Project {
  readonly build: string;
  /** Runs what was built, which prints 42. */
  readonly run: readonly string[];
  readonly files: Readonly<Record<string, string>>;
}

const debianRepository = '/usr/share/maven-repo';
const hasPlugins = [
  'apache/maven/plugins/maven-compiler-plugin',
  'apache/maven/plugins/maven-resources-plugin',
  'junit/junit-bom',
].every((path) => existsSync(join(debianRepository, 'org', path)));
const missingForMaven = [
  ...missingProgram('mvn'),
  ...(hasPlugins ? [] : ['its plugins (apt-get install libmaven-{compiler,resources}-plugin-java junit5)']),
];
const mirrorAt = (folder: string): string =>
  `<settings><mirrors><mirror><id>debian</id><mirrorOf>*</mirrorOf><url>file://${folder}</url></mirror></mirrors></settings>`;

const maven: Project = {
  build: 'mvn --settings settings.xml compile',
  run: ['java', '-cp', 'target/classes', 'Answer'],
  files: {
    'settings.xml': mirrorAt(debianRepository),
    'pom.xml': `<project><modelVersion>4.0.0</modelVersion>
      <groupId>lab</groupId><artifactId>answer</artifactId><version>1</version>
      <properties><maven.compiler.source>11</maven.compiler.source><maven.compiler.target>11</maven.compiler.target></properties>
    </project>`,
    'src/main/java/Answer.java':
      'class Answer { public static void main(String[] a) { System.out.print(42); } }',
  },
};

const tools: Readonly<Record<string, Project & { isInCi: boolean; missing: readonly string[] }>> = {
  'npm and tsc': {
    isInCi: true,
    missing: [],
    build: 'npm install --offline && npm run build',
    run: ['node', 'dist/answer.js'],
    files: {
      '.npmrc': 'update-notifier=false\naudit=false\n',
      // The unmet engine makes npm write to stderr, while tsc writes its errors to stdout.
      'package.json': JSON.stringify({ name: 'answer', engines: { npm: '1' }, scripts: { build: 'tsc' } }),
      'tsconfig.json': JSON.stringify({ compilerOptions: { outDir: 'dist', types: [], skipLibCheck: true } }),
      'answer.ts': 'console.log(42);',
    },
  },
  Make: {
    isInCi: true,
    missing: [...missingProgram('make'), ...missingProgram('cc')],
    build: 'make',
    run: ['./answer'],
    files: {
      Makefile: 'answer: answer.c\n',
      'answer.c': '#include <stdio.h>\nint main(void) { printf("%d", 42); }\n',
    },
  },
  Cargo: {
    isInCi: true,
    missing: missingProgram('cargo'),
    build: 'cargo build --offline',
    run: ['target/debug/answer'],
    files: {
      'Cargo.toml': '[package]\nname = "answer"\nversion = "0.1.0"\nedition = "2021"\n',
      'src/main.rs': 'fn main() { print!("{}", 42); }',
    },
  },
  Go: {
    isInCi: false,
    missing: missingProgram('go'),
    build: 'go build -o answer .',
    run: ['./answer'],
    files: {
      'go.mod': 'module answer\ngo 1.18\n',
      'main.go': 'package main\nimport "fmt"\nfunc main() { fmt.Print(42) }\n',
    },
  },
  Maven: { ...maven, isInCi: false, missing: missingForMaven },
};

const server = `const [port, program, ...args] = process.argv.slice(2);
const answer = require('node:child_process').execFileSync(program, args);
require('node:http').createServer((_, response) => response.end(answer)).listen(Number(port));`;
const tests = `import assert from 'node:assert/strict';
export const answers = async (t) => assert.equal(Number((await t.nodes[0].request('GET', '/')).body), 42);`;
const rubric = {
  title: 'Lab',
  nodes: 1,
  items: [{ id: 'one', title: 'One', points: 1, tests: ['tests.mjs:answers'] }],
};

describe('a build in the sandbox', function () {
  this.timeout(300_000);
  const folder = temporaryFolder();
  const at = (path: string): string => join(folder(), path);
  /** As a platform names a student's folder. */
  const name = 'Ana Pérez';
  const report = (): string => readFileSync(at(`out/submissions/${name}/report.html`), 'utf8');

  async function graded({ build, run, files }: Project): Promise<ItemGrade> {
    filesIn(at('course'), { 'rubric.yaml': JSON.stringify(rubric), 'tests.mjs': tests });
    symlinkSync(realpathSync('node_modules'), at('node_modules'));
    const manifest = {
      name: 'lab',
      build: ['sh', '-c', build],
      run: ['node', 'server.cjs', '{port}', ...run],
    };
    filesIn(at(name), { ...files, 'server.cjs': server, 'submission.json': JSON.stringify(manifest) });
    const book = await grade({ submissions: [at(name)], rubric: at('course'), out: at('out'), jobs: 1 });
    return book.submissions[0]!.items[0]!;
  }

  function assertStatus({ status, why, trials }: ItemGrade, expected: ItemGrade['status']): void {
    assert.equal(status, expected, `${JSON.stringify(why)}\n${trials[0]?.problem?.explanation}`);
  }

  beforeEach(function () {
    needsSandbox(this);
  });

  for (const [tool, { isInCi, missing, ...project }] of Object.entries(tools)) {
    itLongUnless(isInCi)(`earns the points with ${tool}`, async function () {
      needs(this, missing);
      assertStatus(await graded(project), 'passed');
    });

    itLongUnless(isInCi)(
      `is charged for a compile error with ${tool}, which the report shows`,
      async function () {
        needs(this, missing);
        const files = Object.entries(project.files).map(
          ([path, text]) => [path, text.replace('42', 'misspelt')] as const,
        );
        assertStatus(await graded({ ...project, files: Object.fromEntries(files) }), 'broken');
        assert.match(report(), /misspelt/);
      },
    );
  }

  it('gives Maven a home for its repository, and Java a locale for the accent in its path', async function () {
    needs(this, [...missingProgram('mvn'), ...missingProgram('javac')]);
    const build = 'mvn --offline validate && javac -d target/classes src/main/java/Answer.java';
    assertStatus(await graded({ ...maven, build }), 'passed');
  });

  itLong('is charged for a pom.xml that is not XML', async function () {
    needs(this, missingProgram('mvn'));
    assertStatus(
      await graded({ ...maven, files: { ...maven.files, 'pom.xml': '<project></projet>' } }),
      'broken',
    );
  });

  it('is withheld if Cargo lacks its linker, although a warning names a line', async function () {
    needs(this, missingProgram('cargo'));
    const files = { ...tools['Cargo']!.files, 'src/main.rs': 'fn main() { let unused = 1; }' };
    const build = 'RUSTFLAGS="-C linker=absent" cargo build --offline';
    assertStatus(await graded({ build, run: [], files }), 'withheld');
    assert.match(report(), /main\.rs:1/);
  });

  itLong('is withheld if Maven cannot get a plugin', async function () {
    needs(this, missingProgram('mvn'));
    const files = { ...maven.files, 'settings.xml': mirrorAt('/absent') };
    assertStatus(await graded({ ...maven, files }), 'withheld');
    assert.match(report(), /maven-resources-plugin/);
  });

  it('is withheld if nothing explains its failure, and the report has both streams', async () => {
    const build = 'echo out-$((1 + 1)); echo err-$((1 + 2)) >&2; exit 1';
    assertStatus(await graded({ build, run: [], files: {} }), 'withheld');
    assert.match(report(), /out-2/);
    assert.match(report(), /err-3/);
  });
});
