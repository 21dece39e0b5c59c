-- Appends a numbered job to a list. KEYS: the list, its counter. ARGV: the job.
local number = redis.call('INCR', KEYS[2])
redis.call('RPUSH', KEYS[1], number .. ' ' .. ARGV[1])
return number
