/** Why a grading does not write into a folder. */
import { entry, type Texts } from '../message.ts';

export const gradeFolderMessages = {
  'folder.foreign': entry<Texts<'folder' | 'name'>>({
    en: ({ folder, name }) =>
      `${folder} has files that no grading wrote, such as ${name}, and they could be replaced. Name a new folder with --out, or move them out of this one`,
    es: ({ folder, name }) =>
      `${folder} tiene archivos que no escribió ninguna evaluación, como ${name}, y podrían sustituirse. Indica una carpeta nueva con --out, o sácalos de esta`,
  }),
  'folder.other-assignment': entry<Texts<'folder' | 'title'>>({
    en: ({ folder, title }) =>
      `${folder} has the grades of another assignment, "${title}". Name a new folder with --out, or move or delete this one first`,
    es: ({ folder, title }) =>
      `${folder} tiene las notas de otra tarea, "${title}". Indica una carpeta nueva con --out, o antes mueve o borra esta`,
  }),
};
