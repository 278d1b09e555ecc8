import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { copyFolder } from '../../../../harness/targets/submission/workingCopies.ts';
import { keepPackageScope } from '../../../../harness/targets/submission/packageScope.ts';
import { temporaryFolder } from '../../../e2e/folder.ts';

describe('the package scope of a working copy', () => {
  const folder = temporaryFolder();
  const at = (...names: string[]): string => join(folder(), ...names);
  const common = "console.log(typeof require('node:fs'));";
  const module = "import fs from 'node:fs'; console.log(typeof fs);";

  /** Runs the submission's `node.js` in a copy that is inside an ES module or CommonJS project. */
  function runCopy(source: string, around: 'module' | 'commonjs', own?: object): string {
    mkdirSync(at('handed-in', 'team'), { recursive: true });
    mkdirSync(at('project', 'nodes', 'n1'), { recursive: true });
    writeFileSync(at('project', 'package.json'), JSON.stringify({ type: around }));
    writeFileSync(at('handed-in', 'team', 'node.js'), source);
    if (own) writeFileSync(at('handed-in', 'team', 'package.json'), JSON.stringify(own));
    copyFolder(at('handed-in', 'team'), at('project', 'nodes', 'n1', 'copy'), []);
    keepPackageScope(at('handed-in', 'team'), at('project', 'nodes'));
    const cwd = at('project', 'nodes', 'n1', 'copy');
    return spawnSync(process.execPath, ['node.js'], { cwd, encoding: 'utf8' }).stdout;
  }

  it('ignores the project that contains the run folder', () => {
    assert.equal(runCopy(common, 'module'), 'object\n');
  });

  it('is inherited from the parent folders of the submission', () => {
    mkdirSync(at('handed-in'));
    writeFileSync(at('handed-in', 'package.json'), '{"type":"module"}');
    assert.equal(runCopy(module, 'commonjs'), 'object\n');
  });

  it('stops at the nearest package.json, even without a type', () => {
    mkdirSync(at('handed-in', 'team'), { recursive: true });
    writeFileSync(at('package.json'), '{"type":"module"}');
    writeFileSync(at('handed-in', 'package.json'), '{"name":"course"}');
    assert.equal(runCopy(common, 'module'), 'object\n');
  });

  it('comes from the package.json of the submission, if it has one', () => {
    assert.equal(runCopy(module, 'commonjs', { type: 'module' }), 'object\n');
    assert.equal(runCopy(common, 'module', { name: 'team' }), 'object\n');
  });

  it('includes the packages in the parent folders of the submission', () => {
    mkdirSync(at('handed-in', 'node_modules', 'greeting'), { recursive: true });
    writeFileSync(at('handed-in', 'node_modules', 'greeting', 'index.js'), "module.exports = 'hello';");
    assert.equal(runCopy("console.log(require('greeting'));", 'module'), 'hello\n');
  });
});
