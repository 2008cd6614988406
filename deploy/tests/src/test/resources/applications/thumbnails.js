'use strict'
/*
 * Thumbnails that Bull has made: what a writer was told is in the queue, and is made, whatever happens to
 * the master. It may be made twice where nobody knows whether it was.
 *
 * node thumbnails.js PORT PREFIX
 */
const { connect, counts, keepTrying, pause, run } = require('./program.js')
const Queue = require('bull')
const assert = require('node:assert/strict')

const WRITERS = 3
const WORKERS = 2
// On a busy machine workers would never catch up.
const MOST_WAITING = 60
// A picture whose worker is silent for so long is another one's.
const LOCK_MS = 2000
const PATIENCE_MS = 100000

const made = new Map()

function open () {
  const queue = new Queue('pictures', {
    createClient: type => connect(type === 'client' ? {} : { maxRetriesPerRequest: null, enableReadyCheck: false }),
    prefix: process.argv[3],
    settings: { lockDuration: LOCK_MS, stalledInterval: LOCK_MS / 2, maxStalledCount: 100 }
  })
  queue.on('error', () => counts.errors++)
  return queue
}

class Writer {
  constructor (number) {
    this.queue = open()
    this.number = number
    this.written = []
  }

  /** The same id makes it one picture, however often it is written. */
  async write () {
    if (this.written.length * WRITERS - made.size > MOST_WAITING) return
    const jobId = `picture-${this.number}-${this.written.length}`
    await keepTrying(() => this.queue.add({}, { jobId, attempts: 20, backoff: 50 }))
    this.written.push(jobId)
  }
}

function startWorker () {
  const queue = open()
  queue.on('completed', () => counts.done++)
  queue.process(3, async job => {
    made.set(job.id, (made.get(job.id) ?? 0) + 1)
  }).catch(() => counts.errors++)
}

/** Every written picture was made, and the queue knows that. */
async function check (writers) {
  const all = writers.flatMap(writer => writer.written)
  const until = Date.now() + PATIENCE_MS
  const isDone = async id => (await keepTrying(() => writers[0].queue.getJob(id)))?.finishedOn > 0
  for (const id of all) {
    while (!await isDone(id) && Date.now() < until) await pause(50)
    assert.ok(await isDone(id), id)
    assert.ok(made.has(id), `${id} was never made`)
  }
  const twice = [...made.values()].filter(times => times > 1).length
  return `${all.length} pictures, ${twice} of them made again`
}

const writers = Array.from({ length: WRITERS }, (_, number) => new Writer(number))
for (let i = 0; i < WORKERS; i++) startWorker()
run(writers.map(writer => () => writer.write()), () => check(writers))
