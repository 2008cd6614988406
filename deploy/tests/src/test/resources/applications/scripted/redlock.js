'use strict'
/*
 * redlock: one holder at a time, several resources at once, a lock that is prolonged, one that runs out.
 *
 * node redlock.js PORT
 */
const Redis = require('ioredis')
const Redlock = require('redlock')
const assert = require('node:assert/strict')

const RIVALS = 5
const TURNS = 4

async function main () {
  const client = new Redis({ port: Number(process.argv[2]) })
  const patient = new Redlock([client], { retryCount: -1, retryDelay: 5, retryJitter: 5 })
  const impatient = new Redlock([client], { retryCount: 0 })
  const resources = ['room:4', 'room:5']

  let holders = 0
  let turns = 0
  await Promise.all(Array.from({ length: RIVALS }, async () => {
    for (let turn = 0; turn < TURNS; turn++) {
      const lock = await patient.lock(resources, 10000)
      assert.equal(++holders, 1, 'a lock has two holders')
      await new Promise(resolve => setTimeout(resolve, 2))
      holders--
      turns++
      await lock.unlock()
    }
  }))

  const held = await impatient.lock(resources[0], 5000)
  await assert.rejects(impatient.lock(resources, 200), { name: 'LockError' })
  await held.extend(10000)
  assert.ok(await client.pttl(resources[0]) > 7000)
  await held.extend(1000)
  const next = await patient.lock(resources[0], 10000)
  await assert.rejects(held.unlock(), { name: 'LockError' })
  await next.unlock()
  assert.equal(await client.exists(...resources), 0)
  client.disconnect()
  return `${turns} turns`
}

main().then(console.log, error => {
  console.log(error.stack)
  process.exit(1)
})
