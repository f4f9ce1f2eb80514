import { createRequire } from 'node:module';
import { posix } from 'node:path';
import type * as Ast from 'dockerfile-ast';
import { directoryOf } from '../../base/directory-of.ts';
import { commandWords, healthcheckOf, imageName, launchOf } from '../container.ts';
import type { Image, Location, Probe } from '../deployment.ts';
import { environmentOf, interpolate } from '../environment.ts';
import type { Build, Command } from '../inventory.ts';
import { baseName, join, suffixes } from '../paths.ts';
import type { Repository } from '../repository.ts';
import { Tree, UNRESOLVED } from '../tree.ts';
import { launchThroughScripts } from './start-scripts.ts';

const load = createRequire(import.meta.url);

/** The stage of a Dockerfile that a build produces. */
export interface Dockerfile {
  readonly image: Image;
  readonly baseImage: string;
  readonly command: Command;
  readonly workingDirectory: string;
  readonly exposesPort: boolean;
  /** Sources of `COPY` and `ADD` in all stages. */
  readonly copied: readonly string[];
}

interface Stage {
  at: Location;
  baseImage: string;
  workingDirectory: string;
  args: Map<string, Tree>;
  environment: Map<string, Tree>;
  exposesPort?: boolean;
  entrypoint?: Tree;
  cmd?: Tree;
  stopSignal?: Tree;
  healthcheck?: Probe | undefined;
}

/** Undefined if the file is missing or has no such stage. */
export function readDockerfile(repository: Repository, build: Build): Dockerfile | undefined {
  const path = build.dockerfile;
  if (!repository.host.isFile(path)) return undefined;
  const ast = load('dockerfile-ast') as typeof Ast;
  const preamble: Stage = {
    at: { path, line: 1 },
    baseImage: '',
    workingDirectory: '/',
    args: new Map(),
    environment: new Map(),
  };
  const stages = new Map<string, Stage>();
  const copied: string[] = [];
  const copies = new Map<string, string>();
  let stage = preamble;

  for (const instruction of ast.DockerfileParser.parse(repository.text(path, ['services'])).getInstructions()) {
    const at = { path, line: instruction.getRange().start.line + 1 };
    const variables = new Map([...stage.args, ...(build.args?.entries ?? []), ...stage.environment]);
    const expand = (text: string): string => interpolate(text, variables);
    const words = instruction.getArguments().map((argument) => expand(argument.getValue()));
    const keyword = instruction.getKeyword();
    if (instruction instanceof ast.From) {
      const [reference = ''] = words;
      const parent = stages.get(reference) ?? { ...preamble, baseImage: imageName(reference) ?? '' };
      stage = { ...parent, at, args: new Map(parent.args), environment: new Map(parent.environment) };
      stages.set(instruction.getBuildStage() ?? String(stages.size), stage);
    } else if (instruction instanceof ast.Env || instruction instanceof ast.Arg) {
      for (const property of instruction.getProperties()) {
        const value = property.getValue();
        const target = keyword === 'ENV' ? stage.environment : stage.args;
        const line = property.getRange().start.line + 1;
        if (value !== null) target.set(property.getName(), Tree.of({ path, line }, expand(value)));
      }
    } else if (instruction instanceof ast.Cmd || instruction instanceof ast.Entrypoint) {
      const execForm = instruction.getJSONStrings().map((argument) => expand(argument.getJSONValue()));
      const shellForm = words[0] === 'exec' ? words.slice(1) : ['sh', '-c', ...words];
      stage[keyword === 'CMD' ? 'cmd' : 'entrypoint'] = Tree.of(at, instruction.getClosingBracket() ? execForm : shellForm);
    } else if (instruction instanceof ast.Healthcheck) {
      const flags = Object.fromEntries(instruction.getFlags().map((flag) => [flag.getName(), flag.getValue()]));
      stage.healthcheck = healthcheckOf(Tree.of(at, { ...flags, test: words }));
    } else if (keyword === 'WORKDIR') stage.workingDirectory = posix.resolve(stage.workingDirectory, words[0] ?? '');
    else if (keyword === 'COPY' || keyword === 'ADD') {
      const sources = words.slice(0, -1);
      copied.push(...sources);
      for (const source of sources) copies.set(baseName(source), source).set(baseName(words.at(-1) ?? ''), source);
    } else if (keyword === 'STOPSIGNAL') stage.stopSignal = Tree.of(at, words[0]);
    else if (keyword === 'EXPOSE') stage.exposesPort = true;
  }

  const built = build.target === undefined ? stage : stages.get(build.target);
  if (built !== undefined && built !== preamble) {
    const described = describeStage(built, copied);
    const context = build.context ?? directoryOf(path);
    const directories = [...suffixes(built.workingDirectory), '', ...copied].map((directory) => join(context, directory));
    const launch = launchThroughScripts(repository, described.image.launch, described.command.words, { directories, copies });
    return { ...described, image: { ...described.image, launch } };
  }
  repository.report('broken', preamble.at, 'The Dockerfile has no FROM instruction for the stage to build.', ['services']);
  return undefined;
}

/** `./src/` gives `src`, `package*.json` gives `package*`, and `.` gives `*`. */
function sourcePattern(source: string): string {
  const path = join(source.replaceAll(/^\[?"|",?$/g, '').replaceAll(UNRESOLVED, '*'));
  const wildcard = path === '' ? 0 : path.search(/[*?[]/);
  return wildcard < 0 ? path : `${path.slice(0, wildcard)}*`;
}

function describeStage(stage: Stage, copied: readonly string[]): Dockerfile {
  const parts = [stage.entrypoint, stage.cmd].filter((part) => part !== undefined);
  return {
    baseImage: stage.baseImage,
    command: { words: commandWords(...parts), at: parts.at(-1)?.at ?? stage.at },
    workingDirectory: stage.workingDirectory,
    exposesPort: stage.exposesPort === true,
    copied,
    image: {
      at: stage.at,
      sources: copied.filter((source) => !source.includes(':')).map(sourcePattern),
      environment: environmentOf(stage.environment),
      healthcheck: stage.healthcheck,
      stopSignal: stage.stopSignal?.fact(String),
      launch: launchOf(stage.entrypoint, stage.cmd),
    },
  };
}
