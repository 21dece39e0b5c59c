-- The queue of the workload jobs-script: a hash and a lease for each job, a log of events, and the last 1,000 results.
local settings, ready, running, done, log, wake = unpack(KEYS)
local client, now, argument = ARGV[2], tonumber(ARGV[3]), ARGV[4]
local actions = {}

local function record(id, state)
  redis.call('XADD', log, 'MAXLEN', '~', redis.call('HGET', settings, 'log') or 10000, '*', 'job', id, 'state', state)
end

local function wakeAWorker()
  if redis.call('HEXISTS', settings, 'paused') == 0 and redis.call('LLEN', ready) > 0 then
    redis.call('ZADD', wake, 0, 'any')
  end
end

function actions.add(data)
  local id = redis.call('INCR', 'mail:last')
  local options = cmsgpack.pack({keep = 1000, lease = 30000, from = client})
  redis.call('HSET', 'mail:job:' .. id, 'data', data, 'options', options, 'added', now)
  redis.call('LPUSH', ready, id)
  record(id, 'ready')
  wakeAWorker()
  return id
end

function actions.take()
  local id = redis.call('LMOVE', ready, running, 'RIGHT', 'LEFT')
  if not id then
    return {}
  end
  local job = 'mail:job:' .. id
  local data, options = unpack(redis.call('HMGET', job, 'data', 'options'))
  redis.call('SET', job .. ':lease', client, 'PX', cmsgpack.unpack(options).lease)
  redis.call('HSET', job, 'started', now)
  redis.call('HINCRBY', job, 'tries', 1)
  record(id, 'running')
  wakeAWorker()
  return {id, data}
end

function actions.finish(id)
  local job = 'mail:job:' .. id
  if redis.call('GETDEL', job .. ':lease') ~= client or redis.call('LREM', running, -1, id) ~= 1 then
    return redis.error_reply('ERR job ' .. id .. ' is not leased to ' .. client)
  end
  local keep = cmsgpack.unpack(redis.call('HGET', job, 'options')).keep
  redis.call('HSET', job, 'finished', now, 'result', cjson.encode({by = client, sent = true}))
  redis.call('ZADD', done, now, id)
  for _, old in ipairs(redis.call('ZRANGE', done, 0, -keep - 1)) do
    redis.call('DEL', 'mail:job:' .. old)
    redis.call('ZREM', done, old)
  end
  record(id, 'done')
end

return actions[ARGV[1]](argument)
