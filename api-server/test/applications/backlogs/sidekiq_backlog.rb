# Sidekiq, in database 4.
require "sidekiq"
require "sidekiq/api"

THREADS = 10
PAGE = 1000

$stdout.sync = true
Redis.silence_deprecations = true
# After a timeout the client would push a page again.
redis = { url: "redis://127.0.0.1:#{ENV.fetch("PORTS").split(",").first}/4", timeout: 60 }
Sidekiq.configure_client { |config| config.redis = redis }
Sidekiq.configure_server do |config|
  config.redis = redis
  config.logger.level = Logger::WARN
end

# The first WORKED jobs end. Later ones keep their threads, and the one that takes the last thread kills the worker. No
# pop is under way then, whose job might or might not return to the queue.
class Note
  include Sidekiq::Worker
  HELD = Thread::Queue.new

  def perform(number)
    return print "done #{number}\n" if number < Integer(ENV.fetch("WORKED"))

    HELD << number
    Process.kill(:KILL, Process.pid) if HELD.size == THREADS
    sleep
  end
end

def step(name)
  start = Process.clock_gettime(Process::CLOCK_MONOTONIC)
  result = yield
  puts format("step %s: %.2f", name, Process.clock_gettime(Process::CLOCK_MONOTONIC) - start)
  result
end

def work_until_killed(worked)
  command = ["sidekiq", "--concurrency", THREADS.to_s, "--require", File.expand_path(__FILE__)]
  output = IO.popen({ "WORKED" => worked.to_s }, command, &:read)
  raise "the worker has ended with #{$?}: #{output}" unless $?.termsig == Signal.list.fetch("KILL")
  output.scan(/^done (\d+)$/).flatten.map(&:to_i)
end

def backlog(jobs, worked)
  queue = Sidekiq::Queue.new
  step("push_bulk #{jobs}") do
    jobs.times.each_slice(PAGE) { |page| Sidekiq::Client.push_bulk("class" => Note, "args" => page.zip) }
  end
  raise "#{queue.size} jobs are queued" unless queue.size == jobs
  done = step("work off #{worked}") { work_until_killed(worked) }
  raise "#{done.size} jobs are done" unless done.sort == worked.times.to_a
  # Sidekiq does not recover the jobs of a killed worker.
  left = queue.size
  raise "#{left} jobs are left" unless left == jobs - worked - THREADS
  step("delete #{worked} queued") { queue.first(worked).each(&:delete) }
  raise "#{queue.size} of #{left} jobs are left" unless queue.size == left - worked
  step("clear") { queue.clear }
  keys = Sidekiq.redis { |connection| connection.scan_each(match: "queue*", count: PAGE).to_a }
  raise "#{keys} are left" unless keys.empty?
end

backlog(*ARGV.drop(1).map { |number| Integer(number) }) if $PROGRAM_NAME == __FILE__
