import type { Guideline, Scope } from './item.ts';

/** A row that a worker has taken is a lock. */
const CLAIMS: Partial<Scope> = {
  appliesWith: ['lock', 'claim', 'name of a lock', 'table poller', 'periodic work beside a store', 'working status'],
  cannotPassWith: ['poller without a claim', 'working status without a claim'],
};

export const safetyOverProgress: Guideline = {
  number: 7,
  title: 'Prefer safety over false progress',
  question: 'Does it stop when unsure, and does success mean that it happened?',
  items: [
    {
      id: '7.1',
      title: 'Every lock expires',
      question: 'Is every lock freed when its holder dies?',
      subject: 'lock',
      rules: [{ rule: 'require-lock-ttl' }],
      check: 'lockExpiry',
      scope: CLAIMS,
    },
    {
      id: '7.2',
      title: 'Fencing tokens are checked at the resource',
      question: 'If a process stalls until its lock has expired, does the database reject its late write?',
      subject: 'lock',
      rules: [{ rule: 'require-fencing' }],
      scope: CLAIMS,
    },
    {
      id: '7.3',
      title: 'Release checks the owner',
      question: 'Can only the holder of a lock release it?',
      subject: 'lock',
      rules: [{ rule: 'require-lock-owner-check' }],
    },
    {
      id: '7.4',
      title: 'Every path releases',
      question: 'Is every lock released, even after an error or an early return?',
      subject: 'lock',
      rules: [{ rule: 'require-lock-release' }],
    },
    {
      id: '7.5',
      title: 'Leaders are elected by a quorum service',
      question: 'Where only one instance may do a job, is it chosen by etcd, ZooKeeper, Consul or a Kubernetes Lease?',
      rules: [{ rule: 'no-homegrown-leader-election' }, { rule: 'no-cron-on-every-replica' }],
      needsPerson: true,
      open: {
        question: 'Which work must run on one instance at a time, and what chooses that instance?',
        lookAt: 'Cron jobs and workers that must run once; leadership locks in the table of locks.',
      },
    },
    {
      id: '7.6',
      title: 'Loss of the lock or lease stops the work',
      question: 'Does a process notice that it has lost its lock, and stop working?',
      rules: [{ rule: 'require-lease-renewal' }],
      subject: 'lock',
      open: {
        question: 'What does the work under each lock do when the lock expires or the lock service is unreachable?',
        lookAt: 'Local deadlines, abort signals of locks, failed renewals, and session expiry handlers.',
      },
    },
    {
      id: '7.7',
      title: 'Quorums are odd and at least three; no single Redis guards correctness',
      question: 'Do locks and leader elections stay correct when one server that stores them is lost?',
      check: 'quorums',
      needs: ['stores'],
      scope: { appliesWith: ['quorum service', 'lock beside a cache'], looksFor: 'Redis locks and cluster sizes' },
    },
  ],
};
