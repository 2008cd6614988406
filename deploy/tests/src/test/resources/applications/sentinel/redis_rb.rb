# Writes numbered keys to the master and reads each from a replica. Arguments: KEY_PREFIX MASTER_NAME SENTINEL_PORT...
require 'redis'

$stdout.sync = true
prefix, name, *ports = ARGV
sentinels = ports.map { |port| { host: '127.0.0.1', port: port.to_i } }
master = Redis.new(url: "redis://#{name}", sentinels: sentinels)
replica = Redis.new(url: "redis://#{name}", sentinels: sentinels, role: :slave)

done = 0
loop do
  sleep 0.05
  master.set("#{prefix}#{done}", 'written')
  abort "key #{done} is missing" unless replica.get("#{prefix}#{done}") == 'written'
  puts "progress #{done += 1}"
rescue Redis::BaseError => e
  puts e.message
end
