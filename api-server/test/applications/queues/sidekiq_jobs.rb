# Sidekiq, in database 4.
require "sidekiq"
require "sidekiq/api"

$stdout.sync = true
Redis.silence_deprecations = true
nodes = ENV.fetch("PORTS").split(",").map { |port| { host: "127.0.0.1", port: port.to_i } }
redis = { url: "redis://mymaster/4", sentinels: nodes, role: :master,
          timeout: 6, reconnect_attempts: 60, reconnect_delay: 0.1 }
Sidekiq.configure_client { |config| config.redis = redis }
Sidekiq.configure_server do |config|
  config.redis = redis
  config.logger.level = Logger::WARN
  config.options[:poll_interval_average] = 0.2
  config.on(:startup) { puts "ready" }
end

class Note
  include Sidekiq::Worker

  def perform(number)
    print "done #{number}\n"
  end
end

class Hopeless
  include Sidekiq::Worker
  sidekiq_options retry: 0

  def perform
    raise "as planned"
  end
end

if $PROGRAM_NAME == __FILE__
  case ARGV.fetch(0)
  when "work"
    exec "sidekiq", "--concurrency", "2", "--require", File.expand_path(__FILE__)
  when "submit"
    $stdin.each_line(chomp: true) do |number|
      Note.perform_async(number)
      puts "accepted #{number}"
    rescue Redis::BaseError => e
      puts "failed #{number}: #{e}"
    end
  when "features"
    id = Hopeless.perform_in(0.2)
    sleep 0.05 until Sidekiq::DeadSet.new.find_job(id) && Sidekiq::ProcessSet.new.size.positive?
    raise "the job is still queued" unless Sidekiq::Queue.new.size.zero? && Sidekiq::ScheduledSet.new.size.zero?
  end
end
