/** Every bundled package contributes its license text, or the build fails. */
import assert from 'node:assert/strict';
import { fs } from 'zx';
import { licenseNotices } from '../../../harness/build/licenses.ts';
import { temporaryFolder } from '../../e2e/folder.ts';

describe('license notices', () => {
  const folder = temporaryFolder();

  function noticesOf(files: Readonly<Record<string, string>>): string {
    const place = 'node_modules/outer/node_modules/@scope/inner';
    for (const [name, text] of Object.entries(files)) fs.outputFileSync(`${folder()}/${place}/${name}`, text);
    const input = { bytes: 1, imports: [] };
    const inputs = { 'harness/own.ts': input, [`${place}/a.js`]: input, [`${place}/lib/b.js`]: input };
    return licenseNotices(folder(), [{ inputs }]);
  }

  it('include the license and notice files of each package once', () => {
    assert.equal(
      noticesOf({ 'LICENSE.md': 'terms\n', NOTICE: 'credit' }),
      '@scope/inner\n\nterms\n\ncredit\n',
    );
  });

  it('include a license that appears only in the README', () => {
    const license = 'Copyright 2019 A. Author.\n\nPermission is hereby granted, free of charge';
    assert.equal(
      noticesOf({ 'README.md': `# Usage\n\n## License\n\n${license}` }),
      `@scope/inner\n\n${license}\n`,
    );
  });

  it('fail for a package that only names its license', () => {
    const files = { 'package.json': '{ "license": "MIT" }', 'README.md': '## License\n\nMIT' };
    assert.throws(() => noticesOf(files), /cannot bundle @scope\/inner: no license text/);
  });
});
