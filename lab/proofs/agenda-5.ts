import { proof, type Class, type DeadlineProof } from '../harness/proof.ts';

export interface Agenda {
  jobs(filter: object): Promise<unknown>;
  on(event: 'ready' | 'error', listener: () => void): void;
}

/** Also the proof of the fork, which exports the class under another name. */
export function databaseDeadline<Library>(classOf: (lib: Library) => Class<Agenda>): DeadlineProof<Library, unknown> {
  return {
    server: 'mongodb',
    heartbeats: true,
    call: async ({ lib, port, options, mute }) => {
      const { db } = options as { readonly db?: object };
      const agenda = new (classOf(lib))({ db: { address: `mongodb://127.0.0.1:${port}/test?directConnection=true`, ...db } });
      agenda.on('error', () => undefined);
      await new Promise<void>((resolve) => agenda.on('ready', resolve));
      await agenda.jobs({});
      mute();
      return agenda.jobs({});
    },
    options: { 'db.options.socketTimeoutMS': { value: 500, beside: { db: { options: { retryReads: false } } } } },
  };
}

export default proof<{ default: Class<Agenda> }>({
  install: 'agenda',
  versions: ['5.0.0'],
  deadlines: { database: databaseDeadline((lib) => lib.default) },
});
