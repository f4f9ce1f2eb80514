// `npm run lab`. The exit is explicit: it stops the servers, and ends the clients that still wait for them.
import { runLab } from './commands.ts';

process.exit(await runLab(process.argv.slice(2)));
