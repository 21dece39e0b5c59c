local t, r = {10, 20, z = 1, a = 2, [{}] = 3, m = 4}, {} t.b = 5 for _, v in pairs(t) do r[#r + 1] = v end return table.concat(r, ' ')
--> "10 20 1 2 3 4 5"
--# 40 2647

return cjson.encode({z = 1, a = 2, m = 3}), cmsgpack.pack({z = 1, a = 2, m = 3})
--> "{"z":1,"a":2,"m":3}", "\131\161z\001\161a\002\161m\003"
--# 21 1981

local names = {} for name in pairs(_G) do names[#names + 1] = name ~= 'ARGV' and name or nil end return table.concat(names, ' ')
--> "_VERSION assert collectgarbage error gcinfo getmetatable ipairs load loadstring next pairs pcall rawequal rawget rawset select setmetatable tonumber tostring type unpack xpcall coroutine string table math bit struct cjson cmsgpack _G"
--# 165 6754

local t = {} return tostring(t), tostring(type), tostring(t), tostring(coroutine.create(function() end))
--> "table: 0x00000001", "function: 0x00000002", "table: 0x00000001", "thread: 0x00000003"
--# 9 1640

return tostring(0 / 0), tostring(-(0 / 0)), struct.pack('>d', 0 / 0), cmsgpack.pack(0 / 0)
--> "nan", "nan", "\127\248\000\000\000\000\000\000", "\203\127\248\000\000\000\000\000\000"
--# 1067 1192

return math.random(), math.random(1000)
--> 0.23150204924470841, 3
--# 4 1024

return math.sin(1e22), math.exp(1), math.log(10), 2 ^ 0.5, math.tan(1), math.sinh(1), math.atan2(1, 2), math.log10(2)
--> -0.85220084976718879, 2.7182818284590455, 2.3025850929940459, 1.4142135623730951, 1.5574077246549023, 1.1752011936438014, 0.46364760900080609, 0.3010299956639812
--# 44 1024

local before = collectgarbage('count') local s = ('x'):rep(992) s = nil collectgarbage() return collectgarbage('count') - before
--> 1
--# 11 2048

return string.dump(function() end)
--> error "p:1: unable to dump given function"
--# 5 1138 failed

return loadstring('\27Lua')
--> nil, "[string "\027Lua"]:1: unexpected symbol near 'char(27)'"
--# 148 1796

return ('a'):rep(300):find(('a?'):rep(300))
--> error "p:1: pattern too complex"
--# 570 2044 failed

return cmsgpack.unpack(('\145'):rep(300) .. '\1')
--> error "p:1: stack overflow (too many nested tables)"
--# 209 20965 failed

local a = 1 local function f() a = 10 return 1 end return a + f()
--> 2
--# 7 1104

for _ in coroutine.wrap(function() for _ in function() coroutine.yield(1) end do end end) do return 'yielded' end
--> "yielded"
--# 12 2272

local depth = 0 local function f() depth = depth + 1 pcall(f) end f() return depth > 60, depth < 65
--> true, true
--# 325 15520
