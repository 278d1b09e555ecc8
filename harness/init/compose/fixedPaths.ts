/**
 * Finds absolute paths in a service's sources. Each container has its own `/data`, but processes would share this
 * machine's, and would change files outside the run. Pure.
 */
import { UsageError } from '../../contract/exit.ts';
import { isWithin } from '../project.ts';
import { message } from '../../contract/messages/index.ts';
import type { Image } from './dockerfile.ts';
import type { Variables } from './variables.ts';

const pathLiteral = /["'`](?:sqlite:\/\/\/)?(\/[\w./-]+)/g;
const usualData = /^\/(tmp|var|mnt|data|storage|logs?)(\/|$)/;
const usesFiles =
  /open|mkdir|makedirs|dir|folder|file|join\(|\bPath\(|connect\(|_path|[a-z]Path|environ|getenv|\benv\./i;
const notAFile =
  /^\s*(#|\/\/|\*)|route|handle|\.path\b|pathname|url|(app|router|mux|\br)\.(get|post|put|delete|use|group)\b/i;
const variableName = /env\w*(?:\.get)?\W{1,3}([A-Z][A-Z\d_]+)\b/gi;
const flagName = /["'`]-{0,2}([a-z][\w-]+)["'`]/g;

/**
 * The variables to set, so that paths which are only defaults can be moved. Throws UsageError for a path that nothing
 * can move.
 */
export function pathVariables(name: string, image: Image, sources: readonly string[]): Variables {
  const own = [...image.volumes, ...(image.workdir === '/' ? [] : [image.workdir])];
  const command = [...image.entrypoint, ...image.command].join(' ');
  const found: Record<string, string> = {};
  for (const lines of sources.map((source) => source.split('\n')))
    for (const [at, line] of lines.entries()) {
      if (line.length > 500 || notAFile.test(line.replaceAll(/os\.path|\w+_url/gi, ''))) continue;
      for (const [, path = ''] of line.matchAll(pathLiteral)) {
        const isOwn = own.some((folder) => isWithin(path, folder));
        if (!isOwn && !(usualData.test(path) && (usesFiles.test(line) || /^\/(tmp|var)\//.test(path))))
          continue;
        // The line before may read the setting that this path is the default of.
        const near = lines
          .slice(Math.max(0, at - 2), at + 1)
          .join('\n')
          .slice(-1000);
        const variable = [...near.matchAll(variableName)]
          .map(([, each = '']) => each)
          .findLast((each) => /DIR|PATH|FILE|DATA|DB|LOG|STOR|WAL|CONF/.test(each));
        const isPassed = [...near.matchAll(flagName)].some(
          ([, flag = '']) =>
            /dir|path|file|data|db|log|stor|wal|conf/.test(flag) && command.includes(`-${flag}`),
        );
        if (isPassed || (variable !== undefined && Object.hasOwn(image.env, variable))) continue;
        if (variable === undefined) throw new UsageError(message('compose.fixed-path', { name, path }));
        found[variable] = path;
      }
    }
  return found;
}
