// Calls a URL through an advised module, collecting garbage all the time, and prints the outcome.
const [module, url, signalMode] = process.argv.slice(2);
const PATIENCE_MS = 20_000;
const CANCEL_MS = 300;

const { fetchWithTimeout, http } = await import(module);
const caller = new AbortController();
const options = signalMode === 'none' ? {} : { signal: caller.signal };

function finish(outcome) {
  console.log(outcome);
  process.exit(0);
}

async function readBody() {
  if (fetchWithTimeout) return (await fetchWithTimeout(url, options)).text();
  const response = await http.get(url, options);
  return response.data ?? response.body;
}

setInterval(globalThis.gc, 1000);
setTimeout(() => finish('hangs'), PATIENCE_MS);
if (signalMode === 'cancel') setTimeout(() => caller.abort(), CANCEL_MS);
const started = performance.now();
try {
  finish(await readBody());
} catch (error) {
  const isAborted = /abort|cancel|time/i.test(`${error.name} ${error.message}`);
  if (!isAborted) throw error;
  finish(performance.now() - started < 4900 ? 'cancelled' : 'times out');
}
