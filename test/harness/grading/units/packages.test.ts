/** An autograder's image has only the packages that its rubric names, whatever this machine has. */
import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { unitSubmission } from '../../../../harness/grading/exports/unitSubmission.ts';
import { loadRubric, locateRubric } from '../../../../harness/grading/rubrics/select.ts';
import { writeFiles } from '../../../../harness/grading/rubrics/teacherFiles.ts';
import { importedByPython } from '../../../../harness/grading/submissions/namedPackages.ts';
import { unitNames } from '../../../../harness/grading/units/index.ts';
import { temporaryFolder } from '../../../e2e/folder.ts';
import { missingProgram, needs } from '../../../programs.ts';

/** The modules whose package has another name. */
const packageOf: Record<string, string> = { grpc: 'grpcio', grpc_tools: 'grpcio-tools' };
const generatedByProtoc = /_pb2(_grpc)?$/;

describe('the packages of a unit', () => {
  const folder = temporaryFolder();
  let standardLibrary: readonly string[] = [];

  before(function () {
    needs(this, missingProgram('python3'));
    const script = 'import sys; print(*sys.stdlib_module_names)';
    standardLibrary = execFileSync('python3', ['-c', script], { encoding: 'utf8' }).split(/\s/);
  });

  for (const name of [...unitNames, 'course'])
    for (const part of ['starter', 'solution'] as const)
      it(`are those that its ${part} imports or builds with: ${name}`, () => {
        const files = unitSubmission(locateRubric(name), part);
        writeFiles(folder(), files);
        const imported = importedByPython(folder()).map((module) => module.name);
        assert.ok(imported.length > 0);
        const runAsModules =
          Object.values(files)
            .join('\n')
            .match(/(?<="-m",\s*")\w+/g) ?? [];
        const needed = [...imported, ...runAsModules]
          .filter((module) => !standardLibrary.includes(module) && !generatedByProtoc.test(module))
          .map((module): string => packageOf[module] ?? module);
        assert.deepEqual(new Set(loadRubric(name).packages?.pip), new Set(needed));
      });
});
