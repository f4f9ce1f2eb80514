/** Small programs whose retries repeat a write, or only seem to. */
export const AXIOS = "import axios from 'axios'; const desk = axios.create({ baseURL: 'https://desk.example', timeout: 900 });";

/** A helper `again(work)`, which retries the errors that pass `filter`. */
export function retrying(filter: string, attempt = 'work()'): string {
  return `async function again(work) {
  for (let tries = 1; ; tries++) {
    try { return await ${attempt}; } catch (error) {
      if (!(${filter}) || tries === 3) throw error;
      await new Promise((done) => setTimeout(done, Math.random() * 100 * 2 ** tries));
    }
  }
}`;
}

/** Two callers of one helper repeat one request, on lines 11 and 12. The retried error is not known to be a refusal. */
export const HELPER = `${AXIOS}
${retrying("error.code === 'E_DESK'")}
const send = (path, body) => desk.post(path, body);
export const open = (first) => again(() => send('/tickets', first));
export const reopen = (second) => again(() => send('/tickets', second));
`;

/** Only the handler of `events`, whose job is added on line 9, writes. The two options have the same text. */
export const QUEUES = `import Queue from 'bull';
const open = (name) => new Queue(name, process.env.REDIS_URL);
const thumbnails = open('thumbnails'), events = open('events'), pushes = open('pushes');
thumbnails.process(async (job) => job.data.width * 2);
events.process(async (job) => { await pushes.add(job.data); });

export async function run(body) {
  await thumbnails.add(body, { attempts: 3 });
  await events.add(body, { attempts: 3 });
}
`;
