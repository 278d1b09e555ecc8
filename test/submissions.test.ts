/** The `-wrong` examples hold copies, not links, because npm leaves links out of a package. */
import assert from 'node:assert/strict';
import { readdirSync, readFileSync } from 'node:fs';

describe('a wrong example submission', () => {
  for (const name of readdirSync('test/submissions').filter((folder) => folder.endsWith('-wrong')))
    it(`has the same program as the correct one: ${name}`, () => {
      const correct = `test/submissions/${name.replace(/-wrong$/, '')}`;
      const files = readdirSync(correct).filter((file) => !/^(submission|expected)\.json$|^__/.test(file));
      assert.ok(files.length > 0);
      for (const file of files)
        assert.equal(
          readFileSync(`${correct}-wrong/${file}`, 'utf8'),
          readFileSync(`${correct}/${file}`, 'utf8'),
        );
    });
});
