# Sidekiq: jobs for later, and one that fails, brought to their worker by the scheduler.
#
# ruby sidekiq_jobs.rb PORT
require 'rbconfig'
require 'sidekiq'
require 'sidekiq/api'

PORT = ARGV.find { |argument| argument =~ /\A\d+\z/ } || ENV.fetch('SIDEKIQ_PORT')
PATIENCE_S = 100
LATER = 5

Sidekiq.logger.level = Logger::WARN
Redis.silence_deprecations = true
[:configure_client, :configure_server].each do |configure|
  Sidekiq.send(configure) { |config| config.redis = { url: "redis://127.0.0.1:#{PORT}/0" } }
end
Sidekiq.configure_server { |config| config.options[:poll_interval_average] = 0.2 }

class Note
  include Sidekiq::Worker

  def perform(text)
    Sidekiq.redis { |redis| redis.rpush('notes', text) }
  end
end

class Flaky
  include Sidekiq::Worker
  sidekiq_options retry: 3

  def perform
    first = Sidekiq.redis { |redis| redis.incr('attempts') } == 1
    raise 'not yet' if first
    Note.perform_async('retried')
  end
end

def await(what)
  give_up = Time.now + PATIENCE_S
  until (result = yield)
    raise "no #{what}" if Time.now > give_up
    sleep 0.05
  end
  result
end

def run
  LATER.times { |i| Note.perform_in(0.3 + 0.1 * i, "later #{i}") }
  Flaky.perform_async
  # Its first retry would be half a minute away.
  await('retry') { Sidekiq::RetrySet.new.first }.reschedule(Time.now)
  notes = await('notes') do
    all = Sidekiq.redis { |redis| redis.lrange('notes', 0, -1) }
    all if all.size > LATER
  end
  await('list of workers') { Sidekiq::ProcessSet.new.first }
  # A test may have scheduled a backlog for the far future.
  scheduled = Sidekiq.redis { |redis| redis.zcount('schedule', '-inf', '(4e9') }
  raise 'jobs are left' unless scheduled + Sidekiq::RetrySet.new.size == 0
  notes.sort.join(', ')
end

# The worker's process loads this file too.
if $PROGRAM_NAME == __FILE__
  worker = spawn({ 'SIDEKIQ_PORT' => PORT }, 'sidekiq', '-r', File.expand_path(__FILE__), '-c', '2')
  begin
    seen = run
  ensure
    Process.kill('KILL', worker)
    Process.wait(worker)
  end
  puts seen
end
