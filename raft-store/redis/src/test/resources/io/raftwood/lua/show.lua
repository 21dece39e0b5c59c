-- Runs the program in ARGV[1], and returns its outcome as one line in which the order of keys does not show.
local function escape(c)
  return string.format('\\%03d', c:byte())
end

local function show(value, depth)
  local kind = type(value)
  if kind == 'string' then
    return '"' .. value:gsub('[%c\127-\255]', escape) .. '"'
  elseif kind == 'number' then
    return value ~= value and 'nan' or string.format('%.17g', value)
  elseif kind == 'boolean' or kind == 'nil' then
    return tostring(value)
  elseif kind ~= 'table' or depth > 4 then
    return kind
  end
  local entries = {}
  for k, v in next, value do
    entries[#entries + 1] = show(k, depth + 1) .. '=' .. show(v, depth + 1)
  end
  table.sort(entries)
  return '{' .. table.concat(entries, ',') .. '}'
end

local function outcome(succeeded, ...)
  local parts = {}
  for i = 1, select('#', ...) do
    parts[i] = show((select(i, ...)), 0)
  end
  return (succeeded and '' or 'error ') .. table.concat(parts, ', ')
end

local program, problem = loadstring(ARGV[1], '@p')
if not program then
  return outcome(false, problem)
end
return ARGV[2] == 'compile' and 'compiled' or outcome(xpcall(program, function(e) return e end))
