import assert from 'node:assert/strict';
import { mkdtempSync, readdirSync, readFileSync, statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { firstDataOf } from '../../../harness/guests/firstData.ts';
import { temporaryFolder } from '../../e2e/folder.ts';
import { needs } from '../../programs.ts';
import { missingFor } from './native/running.ts';

describe("a server's first data", () => {
  const folder = temporaryFolder();
  const newCampaign = (): string => mkdtempSync(join(folder(), 'campaign-'));
  const made = (script: string, campaign = newCampaign()): Promise<string> =>
    firstDataOf({ command: ['sh', '-c', script], folder: folder(), dropsRoot: true }, campaign);
  const read = (data: string): string => readFileSync(join(data, 'f'), 'latin1');

  before(async function () {
    needs(this, await missingFor());
  });

  it('is made once in a campaign, and is the same in the next', async () => {
    const script = 'date +%N >f; head -c 8 /dev/urandom >>f';
    const campaign = newCampaign();
    const [first, second] = await Promise.all([made(script, campaign), made(script, campaign)]);
    assert.equal(second, first);
    assert.equal(read(await made(script)), read(first));
    writeFileSync(join(first, 'f'), 'marked');
    assert.equal(read(await made(script, campaign)), 'marked');
  });

  it('belongs to a user other than root, and keeps its permissions', async () => {
    const data = await made('mkdir -m 700 own; test -O own && id -u >f');
    assert.match(read(data), /^[1-9]/);
    assert.equal(statSync(join(data, 'own')).mode & 0o777, 0o700);
  });

  it('is refused if its command fails, and leaves nothing', async () => {
    const campaign = newCampaign();
    await assert.rejects(made('touch f; echo full >&2; exit 3', campaign), {
      name: 'Unsupported',
      message: /exited with code 3\s+full/,
    });
    assert.deepEqual(readdirSync(campaign), []);
  });
});
