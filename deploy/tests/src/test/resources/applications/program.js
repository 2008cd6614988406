'use strict'
/*
 * What the applications in JavaScript share: their connections, their errors, and their end.
 *
 * An application prints `progress N` while it works, finishes when a line comes in, compares its own
 * account with what the database holds, and prints what it did.
 */
const Redis = require('ioredis')
const readline = require('node:readline')

const THINK_MS = 20 // Users are not benchmarks.
const PATIENCE_MS = 100000
const PASSING = /READONLY|LOADING|MASTERDOWN|NOREPLICAS|UNKNOWN|UNBLOCKED|EXECABORT|ECONNRESET|Connection is closed/

const counts = { done: 0, errors: 0 }
const clients = []
let finishing = false

function connect (options) {
  const port = Number(process.argv[2])
  const client = new Redis({ port, retryStrategy: times => Math.min(times * 20, 200), ...options })
  client.on('error', () => counts.errors++)
  clients.push(client)
  return client
}

const pause = ms => new Promise(resolve => setTimeout(resolve, ms))

/** Does something that may be done twice, until it works. */
async function keepTrying (action) {
  const until = Date.now() + PATIENCE_MS
  for (;;) {
    try {
      return await action()
    } catch (error) {
      const all = [error, ...(error.previousErrors || [])].map(String).join()
      if (!PASSING.test(all) || Date.now() > until) throw error
      counts.errors++
      await pause(20)
    }
  }
}

async function repeat (work) {
  while (!finishing) {
    await work()
    await pause(THINK_MS)
  }
}

/** Repeats each work until the end, then checks the account, which is put into words. */
async function run (works, check) {
  readline.createInterface({ input: process.stdin }).once('line', () => { finishing = true })
  const ticker = setInterval(() => console.log(`progress ${counts.done}`), 50)
  try {
    await Promise.all(works.map(repeat))
    clearInterval(ticker)
    const words = await keepTrying(check)
    clients.forEach(client => client.disconnect())
    console.log(`${words}, ${counts.errors} errors`)
    process.exit(0)
  } catch (error) {
    console.log(error.stack, ...(error.previousErrors || []))
    process.exit(1)
  }
}

module.exports = { connect, counts, keepTrying, pause, run }
