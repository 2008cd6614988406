'use strict'
/*
 * rate-limiter-flexible: so many points a second for each user, and no more, whoever asks at once.
 *
 * node rate_limiter.js PORT
 */
const Redis = require('ioredis')
const { RateLimiterRedis } = require('rate-limiter-flexible')
const assert = require('node:assert/strict')

const USERS = 10
const POINTS = 5
const ATTEMPTS = 12

async function main () {
  const storeClient = new Redis({ port: Number(process.argv[2]) })
  const limiter = new RateLimiterRedis({ storeClient, points: POINTS, duration: 100, keyPrefix: 'limit' })
  const attempts = Array.from({ length: USERS * ATTEMPTS }, (_, i) => limiter.consume(`user${i % USERS}`))
  const results = await Promise.allSettled(attempts)
  const refused = results.filter(result => result.status === 'rejected').map(result => result.reason)
  assert.equal(refused.length, USERS * (ATTEMPTS - POINTS))
  for (const reason of refused) {
    if (reason instanceof Error) throw reason
    assert.ok(reason.msBeforeNext > 90000 && reason.remainingPoints === 0, JSON.stringify(reason))
  }

  await limiter.reward('user0', ATTEMPTS)
  assert.equal((await limiter.consume('user0')).remainingPoints, POINTS - 1)
  const strict = new RateLimiterRedis({ storeClient, points: 1, duration: 100, blockDuration: 200, keyPrefix: 'strict' })
  await strict.consume('user')
  const blocked = await strict.consume('user').then(() => assert.fail('let in'), reason => reason)
  assert.ok(blocked.msBeforeNext > 100000, 'a block lasts longer than the period')
  storeClient.disconnect()
  return `${results.length - refused.length} let in, ${refused.length} refused`
}

main().then(console.log, error => {
  console.log(error.stack)
  process.exit(1)
})
