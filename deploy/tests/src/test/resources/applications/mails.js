'use strict'
/*
 * Mails that BullMQ sends: what a writer was told is in the queue, and is sent, whatever happens to the
 * master. It may be sent twice where nobody knows whether it was.
 *
 * node mails.js PORT PREFIX
 */
const { connect, counts, keepTrying, pause, run } = require('./program.js')
const { Queue, Worker } = require('bullmq')
const assert = require('node:assert/strict')

const [queueName, prefix] = ['mails', process.argv[3]]
const WRITERS = 3
const WORKERS = 2
// On a busy machine workers would never catch up.
const MOST_WAITING = 60
// A mail whose worker is silent for so long is another one's.
const LOCK_MS = 2000
const PATIENCE_MS = 100000

const sent = new Map()

class Writer {
  constructor (number) {
    this.queue = new Queue(queueName, { connection: connect({ maxRetriesPerRequest: null }), prefix })
    this.queue.on('error', () => counts.errors++)
    this.number = number
    this.written = []
  }

  /** The same id makes it one mail, however often it is written. */
  async write () {
    if (this.written.length * WRITERS - sent.size > MOST_WAITING) return
    const jobId = `mail-${this.number}-${this.written.length}`
    // A worker that does not learn whether its work counted calls it a failure.
    await keepTrying(() => this.queue.add('mail', {}, { jobId, attempts: 20, backoff: 50 }))
    this.written.push(jobId)
  }
}

function startWorker () {
  const worker = new Worker(queueName, async job => {
    sent.set(job.id, (sent.get(job.id) ?? 0) + 1)
  }, {
    connection: connect({ maxRetriesPerRequest: null }),
    prefix,
    concurrency: 3,
    lockDuration: LOCK_MS,
    stalledInterval: LOCK_MS / 2,
    maxStalledCount: 100
  })
  worker.on('error', () => counts.errors++)
  worker.on('completed', () => counts.done++)
}

/** Every written mail was sent, and the queue knows that. */
async function check (writers) {
  const all = writers.flatMap(writer => writer.written)
  const until = Date.now() + PATIENCE_MS
  for (const id of all) {
    let state = await writers[0].queue.getJobState(id)
    while (state !== 'completed' && Date.now() < until) {
      await pause(50)
      state = await writers[0].queue.getJobState(id)
    }
    assert.equal(state, 'completed', id)
    assert.ok(sent.has(id), `${id} was never sent`)
  }
  const twice = [...sent.values()].filter(times => times > 1).length
  return `${all.length} mails sent, ${twice} of them again`
}

const writers = Array.from({ length: WRITERS }, (_, number) => new Writer(number))
for (let i = 0; i < WORKERS; i++) startWorker()
run(writers.map(writer => () => writer.write()), () => check(writers))
