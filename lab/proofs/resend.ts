import { proof, soon, type Call, type Class } from '../harness/proof.ts';

interface Library {
  readonly Resend: Class<{ readonly emails: { send(mail: object, options: object): Promise<unknown> } }>;
}
const send = ({ lib, url, options }: Pick<Call<Library, unknown>, 'lib' | 'url' | 'options'>): Promise<unknown> =>
  new lib.Resend('re_x', { baseUrl: url }).emails.send({ from: 'a@b.c', to: 'a@b.c', subject: 'subject', text: 'text' }, options);

export default proof<Library>({
  install: 'resend',
  versions: ['4.8.0', '6.38.0'],
  // Version 4 takes its address only from the environment.
  environment: { RESEND_BASE_URL: 'https://127.0.0.1' },
  rerouted: true,
  deadlines: { client: { call: send, options: { signal: soon } } },
  single: send,
});
