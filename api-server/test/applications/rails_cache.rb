# The cache store of Rails. It swallows errors of Redis unless it is told otherwise.
require "active_support"
require "active_support/cache"

url = "redis://127.0.0.1:#{ENV.fetch("PORTS").split(",").first}/6"
cache = ActiveSupport::Cache.lookup_store(:redis_cache_store, url: url, read_timeout: 60, write_timeout: 60,
                                                              error_handler: ->(exception:, **) { raise exception })

prices = [250, 400].map { |cents| cache.fetch("price/tea", expires_in: 600) { cents } }
raise "computed twice: #{prices}" unless prices == [250, 250]
raise "miscounted" unless [cache.increment("visits", 5), cache.decrement("visits")] == [5, 4]
cache.delete_matched("price/*")
raise "wrong keys deleted" if cache.exist?("price/tea") || !cache.exist?("visits", raw: true)
cache.clear
