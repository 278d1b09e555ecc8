/**
 * The scripts of a Gradescope autograder. Its containers forbid namespaces, so there is no sandbox, but each is
 * discarded after one submission. The budget fits Gradescope's default timeout of ten minutes.
 */
import { stringify } from 'yaml';
import type { Rubric } from '../../contract/grading.ts';

const budget = '8m';

export function autograder({
  rubric,
  language,
}: {
  readonly rubric: Rubric | undefined;
  readonly language: string;
}): Readonly<Record<string, string>> {
  const flags = [
    ...(rubric === undefined ? [] : ['--rubric source/rubric.yaml']),
    `--language ${language} --budget ${budget} --unsafe-no-sandbox`,
    '--reporter gradescope=results/results.json --out /tmp/grades',
  ];
  return {
    'setup.sh': `#!/usr/bin/env bash
# Runs once, when the image is built. Add any packages that the submissions need.
set -e
apt-get update
apt-get install -y nodejs npm python3 python3-flask python3-requests
npm install -g n
n 20
hash -r
npm install -g /autograder/source/ordeal.tgz
`,
    run_autograder: `#!/usr/bin/env bash
# Runs once per submission.
cd /autograder
ordeal grade submission ${flags.join(' \\\n  ')}
code=$?
if [ ! -s results/results.json ]; then
  echo '{"score": 0, "output": "The autograder failed with exit code '$code'. Please contact your instructor.", "stdout_visibility": "hidden"}' > results/results.json
fi
`,
    ...(rubric && { 'rubric.yaml': stringify(rubric, { lineWidth: 120 }) }),
  };
}
