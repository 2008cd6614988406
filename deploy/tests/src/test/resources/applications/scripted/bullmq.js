'use strict'
/*
 * BullMQ: jobs that wait, that fail at first, that have children, and that come again and again.
 *
 * node bullmq.js PORT
 */
const { FlowProducer, Queue, QueueEvents, Worker } = require('bullmq')
const Redis = require('ioredis')
const assert = require('node:assert/strict')

const connection = { port: Number(process.argv[2]) }
const PLAIN = 20
const TICKS = 3

async function main () {
  const seen = new Map()
  const queue = new Queue('mails', { connection })
  const events = new QueueEvents('mails', { connection })
  await events.waitUntilReady()
  const worker = new Worker('mails', async job => {
    seen.set(job.name, (seen.get(job.name) ?? 0) + 1)
    if (job.name === 'flaky' && job.attemptsMade < 2) throw new Error('not yet')
    if (job.name === 'parent') return Object.values(await job.getChildrenValues()).sort()
    await job.updateProgress(50)
    return job.data.value
  }, { connection, concurrency: 5 })

  const plain = await queue.addBulk(Array.from({ length: PLAIN }, (_, value) => ({ name: 'plain', data: { value } })))
  const urgent = await queue.add('urgent', { value: 'u' }, { priority: 1 })
  const delayed = await queue.add('delayed', { value: 'd' }, { delay: 300 })
  const flaky = await queue.add('flaky', { value: 'f' }, { attempts: 3, backoff: 50 })
  const flow = new FlowProducer({ connection })
  const { job: parent } = await flow.add({
    name: 'parent',
    queueName: 'mails',
    children: [1, 2, 3].map(value => ({ name: 'child', queueName: 'mails', data: { value } }))
  })
  await queue.upsertJobScheduler('clock', { every: 100, limit: TICKS }, { name: 'tick' })

  for (const job of plain) assert.equal(await job.waitUntilFinished(events), job.data.value)
  assert.equal(await urgent.waitUntilFinished(events), 'u')
  assert.equal(await delayed.waitUntilFinished(events), 'd')
  assert.equal(await flaky.waitUntilFinished(events), 'f')
  assert.deepEqual(await parent.waitUntilFinished(events), [1, 2, 3])
  while ((seen.get('tick') ?? 0) < TICKS) await new Promise(resolve => setTimeout(resolve, 20))
  await worker.close()

  // A test may have scheduled a backlog for the far future.
  const redis = new Redis(connection)
  await redis.zremrangebyscore('bull:mails:delayed', '8.5e15', '+inf')
  redis.disconnect()
  const counts = await queue.getJobCounts('completed', 'failed', 'active', 'delayed', 'wait', 'waiting-children')
  assert.deepEqual(Object.values(counts), [PLAIN + 3 + 4 + TICKS, 0, 0, 0, 0, 0], JSON.stringify(counts))
  await queue.obliterate()
  await Promise.all([queue.close(), events.close(), flow.close()])
  return [...seen].map(([name, times]) => `${name} ${times}`).sort().join(', ')
}

main().then(console.log, error => {
  console.log(error.stack)
  process.exit(1)
})
