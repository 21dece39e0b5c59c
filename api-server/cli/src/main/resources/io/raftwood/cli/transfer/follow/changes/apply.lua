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

-- JSON commands with the meaning of another module. Each takes the command's name, its key, a path and the rest.
local json = {}

local function demand(same, what)
  if not same then error("the source's JSON module has another result: " .. what, 0) end
end

local function types(key, path)
  return redis.call('json.type', key, path) or {}
end

function json.expect(_, key, path, what)
  local found = types(key, path)
  demand(found[1], 'the path has no match')
  demand(what ~= 'one' or not found[2], 'it deletes several matches')
  demand(what ~= 'array' or found[1] == 'array', 'it filters no array')
end

-- An emptied document stays.
function json.keep(verb, key, path)
  local root, expiry = types(key, '$')[1], redis.call('pexpiretime', key)
  redis.call(verb, key, path)
  if root and redis.call('exists', key) == 0 then
    redis.call('json.set', key, '$', root == 'array' and '[]' or '{}')
    if expiry > 0 then redis.call('pexpireat', key, expiry) end
  end
end

function json.scalars(verb, key, path)
  local cleared = ({string = '""', boolean = 'false', number = '0.0'})[types(key, path)[1]]
  if cleared then redis.call('json.set', key, path, cleared) else redis.call(verb, key, path) end
end

-- A patch loses its nulls also where there is nothing to merge it with.
function json.strip(verb, key, path, patch)
  redis.call('json.set', key, path, '{}', 'nx')
  demand(redis.call(verb, key, path, patch), 'the path has no match')
end

function json.compute(verb, key, path, operand, results)
  -- Near the end of 64 bits, modules wrap around or go on with a double. valkey-json multiplies only doubles.
  local limit = results == 'printf' and verb == 'json.nummultby' and 2 ^ 53 or 9e18
  for text in redis.call(verb, key, path, operand):gmatch('[-%d][-%d.e]*') do
    if not text:find('[.e]') then
      demand(math.abs(tonumber(text)) < limit, 'the integer is too large')
    elseif results == 'printf' then
      redis.call('json.set', key, path, string.format('%.17g', tonumber(text)))
    else
      demand(results ~= 'whole', 'it may round a double in an array')
    end
  end
end

local function run(first, last)
  local name, key = ARGV[first], ARGV[first + 1]
  local colon = name:find(':', 1, true)
  if colon then return json[name:sub(colon + 1)](name:sub(1, colon - 1), unpack(ARGV, first + 1, last)) end
  if name == 'xdelex' then return deleteEntries(key, nil, first + 2, last) end
  if name == 'xackdel' then return deleteEntries(key, ARGV[first + 2], first + 3, last) end
  if name == 'xclaim' and ARGV[first + 5] == ARGV[last] then
    countDelivery(key, ARGV[first + 2], ARGV[first + 3], ARGV[last])
  end
  local reply = redis.call(unpack(ARGV, first, last))
  -- A module replicates these only if they have set something.
  if name == 'json.set' or name == 'json.merge' then demand(reply, 'the path has no match') end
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
    checkpoint = ARGV[first]:match('[^:]*'):upper() .. " '" .. ARGV[first + 1]:sub(1, 60) .. "' failed: " .. why
    break
  end
  at = last + 1
end
redis.call('select', 0)
redis.call('set', KEYS[1], checkpoint)
return checkpoint
