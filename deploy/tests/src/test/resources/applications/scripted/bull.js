'use strict'
/*
 * Bull: jobs that wait, that fail at first, that are paused, and that come again and again.
 *
 * node bull.js PORT
 */
const Queue = require('bull')
const assert = require('node:assert/strict')

const PLAIN = 20
const TICKS = 2

async function main () {
  const queue = new Queue('images', { redis: { port: Number(process.argv[2]) } })
  const seen = new Map()
  queue.process('*', 5, async job => {
    seen.set(job.name, (seen.get(job.name) ?? 0) + 1)
    if (job.name === 'flaky' && job.attemptsMade < 2) throw new Error('not yet')
    return job.data.value
  })
  await queue.isReady()
  await queue.pause()
  const jobs = await queue.addBulk(Array.from({ length: PLAIN }, (_, value) => ({ name: 'plain', data: { value } })))
  jobs.push(await queue.add('delayed', { value: 'd' }, { delay: 300 }))
  jobs.push(await queue.add('flaky', { value: 'f' }, { attempts: 3, backoff: 50 }))
  jobs.push(await queue.add('urgent', { value: 'u' }, { priority: 1 }))
  assert.equal(seen.size, 0, 'a paused queue works')
  await queue.resume()
  for (const job of jobs) assert.equal(await job.finished(), job.data.value)

  await queue.add('tick', {}, { repeat: { every: 100, limit: TICKS } })
  while ((seen.get('tick') ?? 0) < TICKS) await new Promise(resolve => setTimeout(resolve, 20))
  await queue.whenCurrentJobsFinished()
  const counts = await queue.getJobCounts()
  assert.equal(counts.completed, PLAIN + 3 + TICKS, JSON.stringify(counts))
  assert.equal(counts.failed + counts.active + counts.waiting, 0, JSON.stringify(counts))
  await queue.close()
  return [...seen].map(([name, times]) => `${name} ${times}`).sort().join(', ')
}

main().then(console.log, error => {
  console.log(error.stack)
  process.exit(1)
})
