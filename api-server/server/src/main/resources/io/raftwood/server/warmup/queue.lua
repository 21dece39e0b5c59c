-- A job queue for the warm-up. It uses the parts of Lua, and the commands, that the scripts of job libraries use.
local waiting, active, done, events, wake = unpack(KEYS)
local action, now, payload = ARGV[1], tonumber(ARGV[2]), ARGV[3]
local call = redis.call
local KEPT = 5

local function keyOf(id)
  return string.sub(waiting, 1, string.find(waiting, '}', 1, true)) .. 'job:' .. id
end

local function announce(state, ...)
  local length = call('HGET', keyOf('settings'), 'events') or 100
  call('XADD', events, 'MAXLEN', '~', length, '*', 'state', state, ...)
end

local function flatten(map)
  local list = {}
  for name, value in pairs(map) do
    table.insert(list, name)
    list[#list + 1] = type(value) == 'table' and cjson.encode(value) or tostring(value)
  end
  return list
end

local function add()
  local id = call('INCR', keyOf('last'))
  local packed = cmsgpack.pack({data = cjson.decode(payload), added = now, tries = 0, name = 'mail'})
  if call('EXISTS', keyOf(id)) == 0 then
    call('HMSET', keyOf(id), unpack(flatten(cmsgpack.unpack(packed))))
  end
  call('LPUSH', waiting, id)
  call('ZADD', wake, 0, id)
  announce('waiting', 'job', id)
  return id .. ''
end

local function finish(id, lock)
  if call('GET', lock) ~= ARGV[2] or call('LREM', active, -1, id) < 1 then
    return
  end
  call('DEL', lock)
  call('SREM', keyOf('stalled'), id)
  call('ZADD', done, math.floor(now / 2) * 2 + id % 2, id)
  for _, old in ipairs(call('ZREVRANGE', done, KEPT, -1)) do
    call('DEL', keyOf(old), keyOf(old) .. ':log')
  end
  call('ZREMRANGEBYRANK', done, 0, -(KEPT + 1))
  announce('done', 'job', id, 'result', payload)
end

local function work()
  local settings = call('HMGET', keyOf('settings'), 'paused', 'limit')
  local delayed = call('ZRANGEBYSCORE', keyOf('delayed'), 0, now, 'LIMIT', 0, 10)
  local id = not settings[1] and #delayed <= 0 and call('RPOPLPUSH', waiting, active)
  if not id then
    return {call('LLEN', active), call('ZCARD', done), call('HEXISTS', keyOf('settings'), 'paused')}
  end
  local lock = string.format('%s:lock', keyOf(id))
  call('SET', lock, ARGV[2], 'PX', 30000)
  for step = 1, call('HINCRBY', keyOf(id), 'tries', 1) do
    call('HSET', keyOf(id), table.concat({'started', step}, '-'), now - step)
  end
  local job = call('HGETALL', keyOf(id))
  finish(id, lock)
  return {job, id}
end

return action == 'add' and add() or work()
