/** What the name of a package script says about the code that it runs. */

/** Words in a script name that mark a tool. Any other script may be a scheduled production job. */
const TOOL =
  /^(build|bundle|compile|codegen|typegen|gen|generate|docs?|changelog|release|publish|version|db|seed|migrate|migrations?|migrator|setup|download|upload|(pre|post)?install|prepare|(pre|post)?pack|test|lint|check|verify|bench|clean|reset|create|drop|deploy|i18n|assets)$/;
const SERVICE = /^(start|serve|server|dev|watch|worker|workers|prod|production|run|cron|jobs?)$/;

/** `start`, `worker:dev`. */
export function startsService(name: string): boolean {
  return name.split(/[^a-z0-9]+/i).some((word) => SERVICE.test(word));
}

/** `test`, `db:migrate`, and `sync-assets-dev` despite the word `dev`. */
export function runsTool(name: string): boolean {
  const words = name.split(/[^a-z0-9]+/i);
  return !SERVICE.test(words[0] ?? '') && words.some((word) => TOOL.test(word));
}
