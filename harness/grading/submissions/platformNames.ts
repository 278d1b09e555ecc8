/**
 * Parses the file names in class downloads from Moodle (mod/assign/classes/downloader.php) and Canvas
 * (lib/content_zipper.rb).
 */

export interface PlatformName {
  /** Common to all files of one student. */
  readonly prefix: string;
  /** Moodle: the full name, the group, or "Participant". Canvas: the sortable name in one word. */
  readonly person: string;
  /** Moodle's participant or group number, or Canvas's user id. */
  readonly id: string;
  /** The name under which the file was uploaded; empty for a folder, a link or online text. */
  readonly upload: string;
}

/** `Ana García_101_assignsubmission_file_`, followed by the file's name unless it is a folder. */
const moodle = /^(?<prefix>(?<person>.+)_(?<id>\d+))_assignsubmission_(?:file_?(?<upload>.*)|.+)$/;
/** `garciaana_LATE_501_9001_lab.zip`, where 9001 identifies the file. Anonymous grading gives `anon_Xy3ab_9001_lab.zip`. */
const canvas =
  /^(?<prefix>(?<person>[^_]+)(?:_LATE)?_(?<id>\d+|(?<=anon_)[A-Za-z\d]{5}))_(?:\d+_(?<upload>.+)|(?:link|text)\.html)$/;

export function platformName(name: string): PlatformName | undefined {
  const {
    prefix,
    person = '',
    id = '',
    upload = '',
  } = (moodle.exec(name) ?? canvas.exec(name))?.groups ?? {};
  return prefix === undefined ? undefined : { prefix, person, id, upload };
}

/** Parses a bare `prefix`, which is the name of a submission assembled from individual files. */
export function prefixName(prefix: string): PlatformName | undefined {
  return platformName(`${prefix}_link.html`);
}
