/** The text about the teacher's decisions, by language. */

const english = {
  heading: 'Decided by your instructor',
  classHeading: 'Your decisions',
  decided: 'decided by the instructor',
  total: 'Total',
  inTotal: 'Included in the total that the instructor decided',
  reason: 'Reason',
  original: "Ordeal's result",
  notJudged: (max: number): string => `${max} ${max === 1 ? 'point' : 'points'} not judged`,
  file: 'decisions.csv',
  separator: ',',
  header: ['submission', 'item', 'points', 'reason'],
  blanks: ['POINTS', 'REASON'],
  add: (file: string): string => `To decide what is withheld yourself, complete these rows in ${file}:`,
  apply: 'Then apply them with:',
  unused: (file: string): string => `${file} was not applied to these grades. If it is for this class, run:`,
  applied: (count: number): string => `Decisions applied: ${count}`,
  rejected: (row: number): string => `The decision in row ${row} was not applied`,
  stale: {
    label: 'The work or its maximum has changed since you decided',
    remedy: 'The decision still applies. Delete its row, or confirm it by editing its points or reason',
  },
  removed: {
    label: 'Earlier decisions that no longer apply',
    remedy: 'Only one table is read. To keep them, put their rows in it',
  },
  keptCsv: {
    label: 'grades.csv may have been edited, so it was kept as',
    remedy:
      'The new grades.csv has no such edits. To make a mark last, put it in a table for ordeal grade decide',
  },
  version: (number: number, of: number): string =>
    `Marks come from different versions of the tests. Version ${number} of ${of}`,
  versionRemedy: 'To give everyone the same tests, grade the whole class again, without --only',
};

const spanish: typeof english = {
  heading: 'Decisiones de tu docente',
  classHeading: 'Tus decisiones',
  decided: 'por decisión docente',
  total: 'Total',
  inTotal: 'Incluido en el total fijado por decisión docente',
  reason: 'Motivo',
  original: 'Resultado de Ordeal',
  notJudged: (max) => `${max} ${max === 1 ? 'punto' : 'puntos'} sin evaluar`.replace('.', ','),
  file: 'decisiones.csv',
  separator: ';',
  header: ['entrega', 'criterio', 'puntos', 'motivo'],
  blanks: ['PUNTOS', 'MOTIVO'],
  add: (file) => `Para decidir tú lo que está pendiente, completa estas filas en ${file}:`,
  apply: 'Después aplícalas con:',
  unused: (file) => `${file} no se aplicó a estas notas. Si es de esta clase, ejecuta:`,
  applied: (count) => `Decisiones aplicadas: ${count}`,
  rejected: (row) => `No se aplicó la decisión de la fila ${row}`,
  stale: {
    label: 'El trabajo o su máximo cambió después de tu decisión',
    remedy: 'La decisión se sigue aplicando. Borra su fila, o confírmala editando sus puntos o su motivo',
  },
  removed: {
    label: 'Decisiones anteriores que ya no se aplican',
    remedy: 'Solo se lee una tabla. Para conservarlas, pon sus filas en ella',
  },
  keptCsv: {
    label: 'Puede que grades.csv se haya editado, así que se conservó como',
    remedy:
      'El nuevo grades.csv no tiene esos cambios. Para que una nota perdure, ponla en una tabla para ordeal grade decide',
  },
  version: (number, of) =>
    `Las notas proceden de versiones distintas de las pruebas. Versión ${number} de ${of}`,
  versionRemedy: 'Para que todos tengan las mismas pruebas, vuelve a calificar toda la clase, sin --only',
};

/** Whether a cell still has what a grading printed for the teacher to replace, in any language. */
export function isPlaceholder(cell: string): boolean {
  return [english, spanish].some(({ blanks }) => blanks.includes(cell));
}

export function decisionWords(language: string): typeof english {
  return language === 'es' ? spanish : english;
}
