/** Addresses, discovery and deployment. */
import type { Cure } from './cure.ts';

export const deploymentCures = {
  configuredAddress: {
    fix: 'Read the address from configuration.',
    variants: {
      hostName: 'Use a host name from an environment variable instead.',
      variable: 'Read it from an environment variable, with no fallback in production.',
      required: 'Set the variable in every environment that relies on the fallback. Then fail at start-up if it is unset.',
    },
    condition: 'Each environment sets the value.',
  },
  freshAddress: {
    fix: 'Look the address up again for each connection.',
    variants: {
      hostName: 'Give the client the host name instead of the address.',
      registry: 'Repeat the lookup on a timer, and use its latest answer.',
    },
    condition: 'Connections to the old address are closed eventually.',
  },
  tls: {
    fix: 'Use TLS with certificate checks.',
    variants: {
      option:
        "First trust the server's certificate authority, through `NODE_EXTRA_CA_CERTS` if it is private. Then turn the certificate check back on.",
      url: 'Write `{verified}` instead, and trust any private certificate authority through `NODE_EXTRA_CA_CERTS`.',
      scheme: "Connect with `{secure}` to the server's TLS port.",
    },
    condition: 'The server has a certificate for that host name.',
  },
  resumeWatch: {
    fix: 'Resume the watch whenever it ends, from the last index.',
    variants: {
      rearm: 'Repeat the read from the watcher, and pass the watcher again.',
      onClose: 'In the `done` callback, list and watch again after a delay.',
      onError: 'On `error`, reload the state and watch again, with capped exponential backoff.',
      revision: 'Read the keys again, and watch from the revision after that read.',
      index: "Pass each response's index to the next query.",
    },
    condition: 'The reader needs the current state, not every change that led to it.',
    prevents: 'lost',
    proof: {
      whyNotRun: 'It needs etcd, ZooKeeper or Consul, which the hazard scenarios do not start. `lab coordination` runs their watches.',
    },
  },
  deregistration: {
    fix: 'Let the registration expire, and deregister on SIGTERM.',
    variants: {
      expiry: '{advice}, and remove the instance on `SIGTERM`.',
      handler: 'Use `{advice}` in a `SIGTERM` handler, then finish open requests and exit.',
      nest: 'Call `app.enableShutdownHooks()` before `app.listen()`.',
    },
    condition: 'The registration also expires, because a crash runs no handler.',
  },
  healthyInstances: {
    fix: 'Ask the registry for healthy instances only.',
    condition: 'The instances have health checks.',
  },
  readiness: {
    fix: 'Add a readiness probe that fails while the service cannot work.',
    variants: {
      dependencies: 'Check dependencies in the readiness probe only.',
      liveness:
        'Just return 200 here, once the client reconnects without the restart that this check causes. Check a dependency in readiness only if no request works without it.',
    },
    condition: 'The platform routes traffic by the readiness probe.',
  },
  drain: {
    fix: 'On SIGTERM, stop accepting work, finish what is running, then exit.',
    variants: {
      gracePeriod: 'Raise the grace period above the time that the shutdown takes.',
      preStop: 'Add a preStop sleep of a few seconds.',
    },
    condition: 'The signal reaches the process, and the work ends within the grace period.',
  },
  redundancy: {
    fix: 'Set a memory limit. If two replicas can run safely, run at least two, with a disruption budget.',
    variants: { quorum: 'Run an odd number of members, at least three.' },
    condition: 'The instances run on different machines.',
  },
  decisionRecords: {
    fix: 'Record decisions, with dates, in docs/adr.',
    condition: 'A changed decision gets a new record.',
  },
} satisfies Record<string, Cure>;
