-- Stores what a script can see, so a build that shows it something else replays the log to other data.
-- KEYS: the hash for the results; a hash, a set and a stream to look at.
local seen, hash, set, stream = KEYS[1], KEYS[2], KEYS[3], KEYS[4]

local function keep(name, value)
  redis.call('HSET', seen, name, type(value) == 'table' and cjson.encode(value) or tostring(value))
end

keep('order of a hash', redis.call('HGETALL', hash))
keep('order of a set', redis.call('SMEMBERS', set))
keep('page of a scan', redis.call('HSCAN', hash, 0, 'COUNT', 3))
keep('order of pairs', {zebra = 1, apple = 2, [10] = 3, mango = 4})
redis.setresp(3)
keep('order of a map', redis.call('HGETALL', hash))
redis.setresp(2)

keep('wrong type', redis.pcall('LPUSH', hash, 'x').err)
keep('wrong arguments', redis.pcall('HSET', hash, 'x').err)
keep('unknown command', redis.pcall('NOSUCH').err)
keep('raised by call', {pcall(redis.call, 'XADD', stream, '1-1', 'a', 'b')})
keep('raised by Lua', {pcall(function() return seen.missing.field end)})
keep('raised by a library', {pcall(cjson.decode, '{')})

keep('time', redis.call('TIME'))
keep('idle times', redis.call('XPENDING', stream, 'group-1', '-', '+', 2))
keep('new ID', redis.call('XADD', seen .. ':stream', '*', 'a', 'b'))
keep('random number', math.random(1000000000))
keep('random field', redis.call('HRANDFIELD', hash, 3))
keep('popped member', redis.call('SPOP', set))
keep('numbers', {tostring(0.1), tostring(2 ^ 63), math.sin(1), redis.call('HINCRBYFLOAT', hash, 'float', 0.1)})
keep('address', tostring({}))
keep('memory', collectgarbage('count'))

redis.call('SELECT', 1)
redis.call('SET', (seen:gsub('seen$', 'by-script')), 'in database 1')
