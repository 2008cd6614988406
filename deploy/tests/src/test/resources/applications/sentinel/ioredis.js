// Writes numbered keys to the master and reads each from a replica. Arguments: KEY_PREFIX MASTER_NAME SENTINEL_PORT...
const Redis = require('ioredis');
const { setTimeout: sleep } = require('timers/promises');

const [prefix, name, ...ports] = process.argv.slice(2);
const sentinels = ports.map((port) => ({ host: '127.0.0.1', port: Number(port) }));
const report = (error) => console.log(error.message);
const master = new Redis({ sentinels, name }).on('error', report);
const replica = new Redis({ sentinels, name, role: 'slave' }).on('error', report);

(async () => {
  for (let done = 0; ; await sleep(50)) {
    try {
      await master.set(prefix + done, 'written');
      if ((await replica.get(prefix + done)) !== 'written') {
        console.log(`key ${done} is missing`);
        process.exit(1);
      }
      console.log(`progress ${++done}`);
    } catch (error) {
      report(error);
    }
  }
})();
