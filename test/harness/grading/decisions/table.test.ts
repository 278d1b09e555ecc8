import assert from 'node:assert/strict';
import { parseDecisions } from '../../../../harness/grading/decisions/table.ts';
import { textOf } from '../../../../harness/text/encoding.ts';

describe('a table of decisions', () => {
  const reason = 'Sí, “vale”';
  const saved = {
    'commas and quotes': Buffer.from(`submission,item,points,reason\nÍñigo,reads,"4,5","${reason}"`),
    'Windows-1252': Buffer.from(
      'Entrega;Ítem;Puntos;Razón\r\nÍñigo;reads;4,5;Sí, \x93vale\x94\r\n;;;\r\n',
      'latin1',
    ),
    'UTF-16 and tabs': Buffer.from(
      `\ufeffteam\titem\tpoints\treason\r\nÍñigo\treads\t4.50\t${reason}`,
      'utf16le',
    ),
    'a byte order mark, a title and other columns': Buffer.from(
      `\ufeffsep=;\rLab 3, appeals\r\rMotivo;Fecha;Puntos;Criterio;Entrega\r${reason};ayer; 4,5 ;reads;Íñigo`,
    ),
  };
  for (const [form, bytes] of Object.entries(saved))
    it(`is read with ${form}`, () => {
      const rows = parseDecisions(textOf(bytes), 'd.csv').rows.map(
        ({ submission, item, amount, reason }) => ({ submission, item, ...amount, reason }),
      );
      assert.deepEqual(rows, [{ submission: 'Íñigo', item: 'reads', points: 4.5, reason }]);
    });

  it('is read by the nearest header above each row', () => {
    const text = 'reason,item,points,team\nLate,total,1,ana\nsubmission,item,points,reason\nbo,total,2,Ill';
    assert.deepEqual(
      parseDecisions(text, 'd.csv').rows.map(({ submission }) => submission),
      ['ana', 'bo'],
    );
  });

  const amountOf = (cell: string) =>
    parseDecisions(`entrega;criterio;puntos;motivo\nana;total;${cell};Tarde`, 'd.csv').rows[0].amount;

  it('has marks with their scale and penalties, as spreadsheets save them', () => {
    for (const cell of ['4,5/5', '4.50 / 5,00', '4,5 de 5', '4.5 out of 5'])
      assert.deepEqual(amountOf(cell), { points: 4.5, outOf: 5 });
    for (const cell of ['4/5', '4 de 5', '4 of 5', '4 sobre 5'])
      assert.deepEqual(amountOf(cell), { points: 4, outOf: 5 });
    for (const cell of ['-10', '-10,00', '−10', "'-10"])
      assert.deepEqual(amountOf(cell), { points: 10, isPenalty: true });
    for (const cell of ['-10%', '-10,00\u00a0%', '– 10 %'])
      assert.deepEqual(amountOf(cell), { points: 10, isPenalty: true, isPercent: true });
  });

  it('is refused where a spreadsheet has made a date of a mark', () => {
    for (const cell of ['04-may', '5-Apr', 'Apr-05', '4 may', '04/05', '4/5/2027', '2027-04-05'])
      assert.throws(() => amountOf(cell), /into a date, so write 4\.0\/5/);
  });

  it('is refused while a reason is the printed placeholder, in either language', () => {
    const rowsWith = (text: string) =>
      parseDecisions(`entrega;criterio;puntos;motivo\nana;reads;4;${text}`, 'd.csv').rows;
    assert.throws(() => rowsWith('REASON'), /row 2: the reason is still the placeholder "REASON"/);
    assert.throws(() => rowsWith('" MOTIVO "'), /row 2: the reason is still the placeholder "MOTIVO"/);
    assert.equal(rowsWith('MOTIVO MÉDICO')[0].reason, 'MOTIVO MÉDICO');
  });

  it('is refused with the row and the cause, where it could be misread', () => {
    const errors = {
      'ana,reads,4,5,fine': /row 3: it has more cells/,
      'ana,reads,4,5': /row 3: the reason "5"/,
      'ana,reads,,fine': /row 3: the column "points" is empty/,
      'ana,,4,fine': /row 3: the column "item" is empty/,
      'ana,reads,POINTS,REASON': /row 3: "POINTS" is not a number/,
      'ana,total,10%,late': /row 3: "10%" is not a number/,
      'ana,total,4/0,fine': /row 3: "4\/0" is not a number/,
      'ana,total,#NAME?,late': /row 3: "#NAME\?" is not a number/,
      'ana,reads,04-may,fine': /row 3: "04-may" is not a number/,
      'ana,reads,4,"fine\nbo,reads,4,fine': /row 3: a cell starts with a quote/,
    };
    for (const [row, error] of Object.entries(errors))
      assert.throws(() => parseDecisions(`submission,item,points,reason\n\n${row}`, 'd.csv'), error);
    assert.throws(() => parseDecisions('ana,reads,4,fine', 'd.csv'), /with the headings/);
  });
});
