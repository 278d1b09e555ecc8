/**
 * Generates the scripts of a Gradescope autograder, which runs the same trials as local grading. Gradescope's
 * containers forbid namespaces, so there is no sandbox, but each container is discarded after one submission.
 */
import type { Rubric } from '../../contract/grading.ts';
import { rubricYaml } from '../handout/handout.ts';
import { versionLine } from '../../targets/submission/versionLine.ts';
import { exportedRubric } from '../rubrics/teacherFiles.ts';
import { imageToolchain } from './imageToolchain.ts';
import { starterPaths, starterRubric } from './starterCheck.ts';

/** Gradescope's default. A run that exceeds its timeout scores 0. */
export const defaultTimeoutSeconds = 600;
/** As Gradescope's settings name it. docs/measurements.md has the measurement. */
export const containerSize = '2.0 CPU, 3.0GB RAM';
/** Time to start the container, stop the last trial and write the results. */
const marginSeconds = 60;

/** A dry run checks the rubric and its toolchain, which would otherwise give every student a zero. */
const rehearsal = (
  ordeal: string,
): string => `# If this fails, the image cannot grade by the rubric. Install what the error names above, or change the rubric.
cd "$(runuser -u grader -- mktemp -d)"
mkdir submission
touch submission/README
runuser -u grader -- env PATH="$PATH" \\
  ${ordeal} grade submission --rubric /autograder/source/rubric.yaml --unsafe-no-sandbox --dry-run >/dev/null
`;

const starterCheck = (
  ordeal: string,
): string => `# If this fails, add what the starter lacks to the rubric's packages, and export again.
runuser -u grader -- env PATH="$PATH" ${ordeal} grade export check-starter /autograder/source
`;

export function deadlineFor(timeoutSeconds: number): number {
  return Math.max(timeoutSeconds - marginSeconds, timeoutSeconds / 2);
}

export function autograder({
  rubric,
  language,
  timeout = defaultTimeoutSeconds,
  hasStarter = false,
}: {
  readonly rubric: Rubric | undefined;
  readonly language: string;
  readonly timeout?: number;
  /** Whether the archive has one, in `starterPaths.folder`. */
  readonly hasStarter?: boolean;
}): Readonly<Record<string, string>> {
  const flags = [
    ...(rubric === undefined ? [] : ['--rubric "$root/source/rubric.yaml"']),
    `--language ${language} --deadline ${deadlineFor(timeout)}s --unsafe-no-sandbox`,
    '--reporter gradescope=results.json',
  ];
  const { installation, path, ordeal } = imageToolchain(rubric ?? {});
  return {
    'setup.sh': `#!/usr/bin/env bash
${versionLine()}# Runs once, when the image is built. To install more, name it in the rubric's packages.
set -e
${installation}
${path}npm install -g /autograder/source/ordeal.tgz
useradd --create-home grader
chmod -R a+rX /autograder/source
${rubric === undefined ? '' : rehearsal(ordeal)}${hasStarter ? starterCheck(ordeal) : ''}`,
    run_autograder: `#!/usr/bin/env bash
# Runs once per submission. An unprivileged user runs the programs, so that they cannot change Ordeal or the rubric.
${path}root=$(cd "$(dirname "$0")" && pwd)
work=$(mktemp -d)
cp -R "$root/submission" "$work/submission"
as_grader=()
if [ "$(id -u)" = 0 ]; then
  chown -hR grader "$work"
  as_grader=(runuser -u grader -- env PATH="$PATH")
fi
cd "$work"
"\${as_grader[@]}" ${ordeal} grade submission ${flags.join(' \\\n  ')}
code=$?
"\${as_grader[@]}" cat results.json > "$root/results/results.json"
cd "$root"
if [ ! -s results/results.json ]; then
  echo '{"score": 0, "output": "The autograder failed with exit code '$code', so this is not your grade. Please contact your instructor.", "stdout_visibility": "hidden", "tests": [{"name": "not graded", "visibility": "after_published"}]}' > results/results.json
fi
`,
    ...(rubric && { 'rubric.yaml': yamlOf(rubric) }),
    ...(rubric && hasStarter && { [starterPaths.rubric]: yamlOf(starterRubric(rubric)) }),
  };
}

function yamlOf(rubric: Rubric): string {
  return rubricYaml(exportedRubric(rubric));
}
