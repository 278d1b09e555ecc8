/** What can be wrong with the teacher's table of decisions, or with a name in it. */
import { entry, type Texts } from '../message.ts';

export const decisionMessages = {
  'decisions.no-header': entry<Texts<'file'>>({
    en: ({ file }) =>
      `${file} is not a table of decisions. Save it as CSV, with the headings submission, item, points and reason`,
    es: ({ file }) =>
      `${file} no es una tabla de decisiones. Guárdala como CSV, con los encabezados entrega, criterio, puntos y motivo`,
  }),
  'decisions.bad-row': entry<Texts<'file' | 'why'> & { row: number }>({
    en: ({ file, row, why }) => `${file}, row ${row}: ${why}`,
    es: ({ file, row, why }) => `${file}, fila ${row}: ${why}`,
  }),
  'decisions.quotes': entry({
    en: () => 'a cell starts with a quote, but does not end with one',
    es: () => 'una celda empieza con comillas, pero no termina con ellas',
  }),
  'decisions.extra-cells': entry({
    en: () => 'it has more cells than the header. Put quotes around a cell that contains the separator',
    es: () => 'tiene más celdas que el encabezado. Pon entre comillas las celdas que contengan el separador',
  }),
  'decisions.empty-cell': entry<Texts<'column'>>({
    en: ({ column }) =>
      `the column "${column}" is empty. Fill it in, and separate the cells as in the header`,
    es: ({ column }) =>
      `la columna "${column}" está vacía. Rellénala y separa las celdas como en el encabezado`,
  }),
  'decisions.not-points': entry<Texts<'text'>>({
    en: ({ text }) =>
      `"${text}" is not a number of points. Write the rubric's points (45), a mark with its scale (4.5/5), or a penalty (-10 or -10%)`,
    es: ({ text }) =>
      `"${text}" no es un número de puntos. Escribe puntos de la rúbrica (45), una nota con su escala (4,5/5) o una penalización (-10 o -10%)`,
  }),
  'decisions.date': entry<Texts<'text'>>({
    en: ({ text }) =>
      `"${text}" is not a number of points. A spreadsheet turns a mark such as 4/5 into a date, so write 4.0/5 or 4 of 5`,
    es: ({ text }) =>
      `"${text}" no es un número de puntos. Una hoja de cálculo convierte una nota como 4/5 en una fecha, así que escribe 4,0/5 o 4 de 5`,
  }),
  'decisions.not-a-reason': entry<Texts<'text'>>({
    en: ({ text }) =>
      `the reason "${text}" has no words. Write one for the student, and put quotes around points with a decimal comma`,
    es: ({ text }) =>
      `el motivo "${text}" no tiene palabras. Escribe uno para tu estudiante y pon entre comillas los puntos con coma decimal`,
  }),
  'decisions.placeholder': entry<Texts<'text'>>({
    en: ({ text }) =>
      `the reason is still the placeholder "${text}". Replace it with your own, which the student will read`,
    es: ({ text }) =>
      `el motivo sigue siendo el texto de relleno "${text}". Sustitúyelo por el tuyo, que leerá tu estudiante`,
  }),
  'decisions.handed-in': entry<Texts<'file'>>({
    en: ({ file }) =>
      `${file} is among a student's files. Keep your decisions outside the submissions, and name them with --decisions`,
    es: ({ file }) =>
      `${file} está entre los archivos de un estudiante. Guarda tus decisiones fuera de las entregas e indícalas con --decisions`,
  }),
  'decisions.file-gone': entry<Texts<'file'>>({
    en: ({ file }) =>
      `these grades have decisions from ${file}, which is no longer there. Name the table with --decisions`,
    es: ({ file }) =>
      `estas notas tienen decisiones de ${file}, que ya no existe. Indica la tabla con --decisions`,
  }),
  'decisions.several-files': entry<Texts<'file' | 'other'>>({
    en: ({ file, other }) =>
      `these grades have decisions from both ${file} and ${other}. Put them in one table, and name it with --decisions`,
    es: ({ file, other }) =>
      `estas notas tienen decisiones de ${file} y de ${other}. Reúnelas en una tabla e indícala con --decisions`,
  }),
  'decisions.not-graded': entry<Texts<'folder'>>({
    en: ({ folder }) =>
      `${folder} has no gradebook.json. Grade the class first, or name its results with --out`,
    es: ({ folder }) =>
      `${folder} no tiene gradebook.json. Califica primero la clase o indica sus resultados con --out`,
  }),
  'decisions.repeat-flag': entry<Texts<'flag'>>({
    en: ({ flag }) =>
      `this class was graded with ${flag}. Give it again, so that grades.csv keeps its layout and scale`,
    es: ({ flag }) =>
      `esta clase se calificó con ${flag}. Indícalo de nuevo para que grades.csv conserve su formato y su escala`,
  }),
  'decisions.no-submission': entry<Texts<'name'>>({
    en: ({ name }) => `no graded submission belongs to "${name}"`,
    es: ({ name }) => `ninguna entrega calificada corresponde a "${name}"`,
  }),
  'decisions.similar-submission': entry<Texts<'name'>>({
    en: ({ name }) => `no graded submission belongs to "${name}". If you meant a similar name, write`,
    es: ({ name }) =>
      `ninguna entrega calificada corresponde a "${name}". Si te referías a un nombre parecido, escribe`,
  }),
  'decisions.member': entry<Texts<'name' | 'team'>>({
    en: ({ name, team }) =>
      `"${name}" is in a team. Write "${team}" to decide for all of it, or put one member's grade in the roster`,
    es: ({ name, team }) =>
      `"${name}" está en un equipo. Escribe "${team}" para decidir sobre todo el equipo, o pon la nota individual en la lista`,
  }),
  'decisions.no-item': entry<Texts<'item' | 'ids'>>({
    en: ({ item, ids }) => `there is no item "${item}". Write total, an item's title, or one of: ${ids}`,
    es: ({ item, ids }) =>
      `no existe el criterio "${item}". Escribe total, el título de un criterio o uno de estos: ${ids}`,
  }),
  'decisions.above-max': entry<{ points: number; max: number }>({
    en: ({ points, max }) => `${points} is more than the rubric's maximum of ${max}`,
    es: ({ points, max }) => `${points} supera el máximo de la rúbrica, que es ${max}`,
  }),
  'decisions.above-scale': entry<{ points: number; max: number }>({
    en: ({ points, max }) => `${points} is more than ${max}, the top of its scale`,
    es: ({ points, max }) => `${points} supera ${max}, el máximo de su escala`,
  }),
  'decisions.several-items': entry<Texts<'item'>>({
    en: ({ item }) => `"${item}" can mean several items. Replace the row with one of these`,
    es: ({ item }) => `"${item}" puede ser varios criterios. Sustituye la fila por una de estas`,
  }),
  'decisions.which-scale': entry<Texts<'text'>>({
    en: ({ text }) =>
      `${text} may be the rubric's points, or on another scale. Replace the row with one of these`,
    es: ({ text }) =>
      `${text} puede estar en puntos de la rúbrica o en otra escala. Sustituye la fila por una de estas`,
  }),
  'decisions.penalty-on-item': entry({
    en: () => 'a penalty is taken from the total. Write total as the item, or the points that the item earns',
    es: () =>
      'una penalización se resta del total. Escribe total como criterio, o los puntos que obtiene el criterio',
  }),
  'decisions.total-precedes-item': entry({
    en: () =>
      'this total would cancel a later decision about an item. Delete it, make it a penalty such as -10%, or confirm it with this row',
    es: () =>
      'este total anularía una decisión posterior sobre un criterio. Bórralo, cámbialo por una penalización como -10% o confírmalo con esta fila',
  }),
  'decisions.uncovers-price': entry<Texts<'item'>>({
    en: ({ item }) =>
      `the program also broke a promise of "${item}", which cost less because these points were lost already. Keep this row, and add the first of these to charge that promise, or the second to forgive it`,
    es: ({ item }) =>
      `el programa también incumplió una promesa de "${item}", que costó menos porque estos puntos ya estaban perdidos. Conserva esta fila, y añade la primera de estas para cobrar esa promesa, o la segunda para perdonarla`,
  }),
  'decisions.conflict': entry<{ row: number }>({
    en: ({ row }) =>
      `row ${row} decides the same thing. Keep only one of the two. To keep this one, delete row ${row}`,
    es: ({ row }) =>
      `la fila ${row} decide lo mismo. Deja solo una de las dos. Para conservar esta, borra la fila ${row}`,
  }),
  'names.ambiguous': entry<Texts<'name' | 'names'>>({
    en: ({ name, names }) =>
      `"${name}" is ambiguous. Write the full name of the submission. It can mean: ${names}`,
    es: ({ name, names }) =>
      `"${name}" es ambiguo. Escribe el nombre completo de la entrega. Puede ser: ${names}`,
  }),
};
