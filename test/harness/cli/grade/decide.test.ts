import assert from 'node:assert/strict';
import { appendFileSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { runCommand } from '../../../command.ts';
import { temporaryFolder } from '../../../e2e/folder.ts';
import { filesIn } from '../../grading/submissions/filesIn.ts';
import { zipOf } from '../../grading/submissions/zipOf.ts';

const course = {
  'rubric.yaml': `title: Lists
nodes: 1
runtime: sim
run: [node, desk.mjs, '{port}']
items: [{ id: lists, title: The list starts empty, points: 20, tests: [tests.mjs:lists] }]`,
  // A reply without the field makes the test throw a TypeError, which withholds the item.
  'tests.mjs': `import assert from 'node:assert/strict';
export async function lists({ nodes: [a] }) {
  assert.equal((await a.request('GET', '/')).body.given.length, 0, 'the list must start empty');
}`,
  'class.csv': `Identificador,Nombre completo,Estado,Calificación,Calificación máxima,La calificación puede ser cambiada,Última modificación (calificación),Comentarios de retroalimentación
Participante 101,Ana Muñoz,Enviado,,"10,00",Sí,-,
Participante 102,Luis Gómez,Enviado,,"10,00",Sí,-,`,
};

const replying = (body: string): string => `import { createServer } from 'node:http';
createServer((_, response) => response.end('${body}')).listen(Number(process.argv[2]));`;

const download = {
  'Ana Muñoz_101_assignsubmission_file/desk.mjs': replying('{}'),
  'Luis Gómez_102_assignsubmission_file/desk.mjs': replying('{"given":[1]}'),
  'Luis Gómez_102_assignsubmission_file/decisions.csv':
    'submission,item,points,reason\nLuis Gómez,total,20,Mine',
};

describe('a class with a withheld item and an appeal', () => {
  const folder = temporaryFolder();
  const at = (name: string): string => join(folder(), name);
  const read = (name: string): string => readFileSync(at(name), 'utf8');
  const marks = (): readonly string[] =>
    [...read('out/grades.csv').matchAll(/Enviado,"?(.*?)"?,"10,00"/g)].map((match) => match[1]!);

  async function run(expected: number, out: string, ...words: readonly string[]): Promise<string> {
    const flags = ['--roster', at('class.csv'), '--out', at(out), '--language', 'es'];
    const { code, stdout, stderr } = await runCommand(['grade', ...words, ...flags]);
    assert.equal(code, expected, stdout + stderr);
    return stdout;
  }

  it("goes from Moodle's download to final marks, which survive a merge and a regrade", async () => {
    filesIn(folder(), course);
    writeFileSync(at('moodle.zip'), await zipOf(download));
    const grading = [at('moodle.zip'), '--rubric', at('rubric.yaml'), '--unsafe-no-sandbox', '--jobs', '1'];
    const first = await run(2, 'out', ...grading);
    assert.deepEqual(marks(), ['', '0,00']);

    const [heading, row = ''] = /^entrega;.*\n.*/m.exec(first)![0].split('\n');
    const table = [
      heading,
      row.replace('PUNTOS;MOTIVO', '17,5;Leí el código'),
      'Luis Gómez;total;12;Reclamación',
    ];
    writeFileSync(at('decisiones.csv'), `${table.join('\r\n')}\r\n`, 'latin1');
    const journal = read('out/journal.jsonl');
    const decided = await runCommand(['grade', 'decide', at('decisiones.csv'), '--out', at('out')]);
    assert.match(decided.stdout, /notas registradas: 2/);
    assert.equal(read('out/journal.jsonl'), journal);
    assert.deepEqual(marks(), ['8,75', '6,00']);
    const final = read('out/grades.csv');
    assert.match(final, /Leí el código.*Reclamación/s);

    await run(0, '1', ...grading, '--shard', '1/2', '--decisions', at('decisiones.csv'));
    await run(0, '2', ...grading, '--shard', '2/2');
    await run(0, 'merged', 'merge', at('2'), at('1'));
    assert.equal(read('merged/grades.csv'), final);

    appendFileSync(at('tests.mjs'), '\n// Edited.');
    assert.match(await run(0, 'out', ...grading, '--only', 'ana munoz'), /versiones distintas/);
    assert.equal(read('out/grades.csv'), final);

    const resubmitted = {
      ...download,
      'Luis Gómez_102_assignsubmission_file/desk.mjs': replying('{"given":[]}'),
    };
    writeFileSync(at('moodle.zip'), await zipOf(resubmitted));
    const regraded = await runCommand(['grade', ...grading, '--out', at('out')]);
    assert.match(regraded.stdout, /Luis Gómez: 6,00 de 10 \(12 de 20\) → sin nota/);
    assert.deepEqual([regraded.code, marks()], [2, ['8,75', '']]);

    appendFileSync(at('decisiones.csv'), 'Ana;total;tarde;Tarde');
    const refused = await runCommand(['grade', 'decide', at('decisiones.csv'), '--out', at('out')]);
    assert.match(refused.stderr, /fila 4: "tarde" no es un número de puntos/);
  });
});
