-- Runs commands, if the checkpoint KEYS[1] is still ARGV[1], and sets it to ARGV[2]. Returns the checkpoint.
-- Each command in ARGV is its database, the number of its arguments, and those.
local checkpoint = redis.call('get', KEYS[1])
if checkpoint ~= ARGV[1] then return checkpoint end

-- Redis 7.0 replicates a delivery as XCLAIM alone, which would leave entries-read behind.
local function countDelivery(key, group, consumer, id)
  for _, info in ipairs(redis.call('xinfo', 'groups', key)) do
    if info[2] == group and info[8] ~= id then
      redis.call('xreadgroup', 'group', group, consumer, 'count', 1, 'noack', 'streams', key, '>')
    end
  end
end

-- Whether all groups have read and acknowledged an entry.
local function isAcked(key, groups, id)
  for _, info in ipairs(groups) do
    local read = redis.call('xrange', key, id, info[8], 'count', 1)[1]
    if not read or redis.call('xpending', key, info[2], id, id, 1)[1] then return false end
  end
  return true
end

-- XDELEX, or with a group XACKDEL. ARGV[first] is the mode, and the IDs follow.
local function deleteEntries(key, group, first, last)
  local mode = ARGV[first]
  local groups = mode == 'keepref' and {} or redis.call('xinfo', 'groups', key)
  for at = first + 1, last do
    local id = ARGV[at]
    if not group or redis.call('xack', key, group, id) == 1 then
      if mode == 'delref' then
        for _, info in ipairs(groups) do redis.call('xack', key, info[2], id) end
      end
      if mode ~= 'acked' or isAcked(key, groups, id) then redis.call('xdel', key, id) end
    end
  end
end

local function run(first, last)
  local name, key = ARGV[first], ARGV[first + 1]
  if name == 'xdelex' then return deleteEntries(key, nil, first + 2, last) end
  if name == 'xackdel' then return deleteEntries(key, ARGV[first + 2], first + 3, last) end
  if name == 'xclaim' and ARGV[first + 5] == ARGV[last] then
    countDelivery(key, ARGV[first + 2], ARGV[first + 3], ARGV[last])
  end
  local reply = redis.call(unpack(ARGV, first, last))
  -- Redis has cached the count in the value.
  if name == 'pfcount' then redis.call('setrange', key, 8, struct.pack('<i8', reply)) end
end

checkpoint = ARGV[2]
local at, selected = 3, '0'
while ARGV[at] do
  if ARGV[at] ~= selected then
    selected = ARGV[at]
    redis.call('select', selected)
  end
  local first, last = at + 2, at + 1 + ARGV[at + 1]
  local done, why = pcall(run, first, last)
  if not done then
    -- The earlier writes stay, so the failure must be known even if this reply is lost.
    checkpoint = ARGV[first]:upper() .. " '" .. ARGV[first + 1]:sub(1, 60) .. "' failed: " .. why
    break
  end
  at = last + 1
end
redis.call('select', 0)
redis.call('set', KEYS[1], checkpoint)
return checkpoint
