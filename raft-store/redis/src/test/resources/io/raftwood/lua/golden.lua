return 1 + 2 * 3 ^ 2 / 4 - -1, 7 % 3, -7 % 3, 7 % -3, 5.5 % 2, 2 ^ 3 ^ 2, -2 ^ 2, '10' + '0x10', 1 .. 2
--> 6.5, 1, 2, -2, 1.5, 512, -4, 26, "12"
--# 29 1124

return 10 ^ -5 == 1e-5, 10 ^ 22, 10 ^ 400, 2 ^ -1074, 1 ^ (0 / 0)
--> true, 1e+22, inf, 4.9406564584124654e-324, 1
--# 129 1024

return 1 < 2, 'a' < 'b', 'Z' < 'a', 'a\0b' < 'a\0c', 1 == '1', nil == false, not 0, nil or 1, false and 1
--> true, true, true, true, false, false, false, 1, false
--# 4 1024

return tostring(1766792345.123), tostring(1e15), tostring(2 ^ 53), tostring(0.1), tostring(-1 / 0), tostring(1e-5)
--> "1766792345.123", "1e+15", "9.007199254741e+15", "0.1", "-inf", "1e-05"
--# 697 1265

return tonumber(' 0x1p4 '), tonumber('1e'), tonumber('.5'), tonumber('z', 36), tonumber('-1', 2), tonumber('inf'), tonumber('')
--> 16, nil, 0.5, 35, 1.8446744073709552e+19, inf, nil
--# 33 1024

return '\a\65\0651\\\'', [==[
a]]
]==], #"\
" --[[ a
comment ]]
--> "\007AA1\'", "a]]\010", 1
--# 2 1024

local a, b, c = (function() return 1, 2 end)() a, b = b, a return a, b, c
--> 2, 1, nil
--# 6 1072

local t, i = {}, 1 i, t[i] = i + 1, 'x' return t, i
--> {1="x"}, 2
--# 4 1136

local function f(...) return select('#', ...), ... end return f(nil, nil), (f(1)), f(f(nil))
--> 2, 1, 2, 1, nil
--# 16 1072

local function f(...) return arg.n, arg[2] end return f('a', 'b')
--> 2, "b"
--# 5 1264

local function f(...) return #arg end return f(nil, 'b')
--> 2
--# 5 1264

local fs = {} for i = 1, 3 do fs[i] = function() i = i + 10 return i end end return fs[1](), fs[1](), fs[3]()
--> 11, 21, 13
--# 21 1472

local function counter() local n = 0 return function() n = n + 1 end, function() return n end end local up, get = counter() up() up() return get()
--> 2
--# 15 1232

local r = {} for i = 10, 1, -4 do r[#r + 1] = i end for i = 1, 0 do r = nil end return r
--> {1=10,2=6,3=2}
--# 13 1232

local n = 0 repeat local done = n > 2 n = n + 1 until done while true do n = n * 2 if n > 50 then break end end return n
--> 64
--# 34 1024

local function fib(n) if n < 2 then return n end return fib(n - 1) + fib(n - 2) end return fib(15)
--> 610
--# 5922 3152

local function loop(n) if n == 0 then return 'done' end return loop(n - 1) end return loop(50000)
--> "done"
--# 150006 1104

return #{1, nil, 3}, #{1, nil}, #{nil, nil, 3, nil}, #{[1] = 1, [2] = 2, [4] = 4}, unpack({1, nil, 3})
--> 3, 1, 0, 4, 1, nil, 3
--# 11 1952

local t, r = {}, {} for i = 8, 1, -1 do t[i] = i end for k in pairs(t) do r[#r + 1] = k end return r
--> {1=1,2=2,3=3,4=4,5=5,6=6,7=7,8=8}
--# 49 2032

local t = {} for i = 1, 100 do t['k' .. i] = i end local sum = 0 for k, v in pairs(t) do t[k] = nil sum = sum + v end return sum, next(t)
--> 5050, nil
--# 917 24324

local t = {} for i = 1, 1000 do t[i] = i end for i = 1, 990 do t[i] = nil end t.x = 1 return t[995], table.maxn(t)
--> 995, 1000
--# 4127 34896

local t = {[0] = 'zero'} local z = 0 return t[-z], t[0 / 0], t[nil], pcall(rawset, t, 0 / 0, 1)
--> "zero", nil, nil, false, "table index is NaN"
--# 72 1234

local t = loadstring('return {' .. ('1,'):rep(120) .. 'x = 1, ...}')(7, 8) return #t, t[122]
--> 122, 8
--# 1124 25078

local A = {} A.__index = A function A:name() return self.n end return setmetatable({n = 'x'}, A):name()
--> "x"
--# 10 1520

local m = {__add = function() return 'add' end, __concat = function() return 'cat' end, __unm = function() return 'neg' end, __call = function(_, x) return x end} local o = setmetatable({}, m) return 1 + o, 'a' .. 'b' .. o, -o, o(5)
--> "add", "acat", "neg", 5
--# 15 1700

local m = {__eq = function() return true end, __lt = function() return false end} local a, b = setmetatable({}, m), setmetatable({}, m) return a == b, a < b, a <= b, rawequal(a, b)
--> true, false, true, false
--# 15 1536

local o = setmetatable({}, {__metatable = 'mine', __tostring = function() return 'o' end}) return getmetatable(o), tostring(o), pcall(setmetatable, o, {})
--> "mine", "o", false, "cannot change a protected metatable"
--# 77 1555

local t = {} setmetatable(t, {__index = t}) return t.x
--> error "p:1: loop in gettable"
--# 105 1333 failed

local t = {a = {}} return t.a.b.c
--> error "p:1: attempt to index field 'b' (a nil value)"
--# 3 1357 failed

local s = 'x' return (function() return s + 1 end)()
--> error "p:1: attempt to perform arithmetic on upvalue 's' (a string value)"
--# 7 1202 failed

return ('x'):nothing()
--> error "p:1: attempt to call method 'nothing' (a nil value)"
--# 4 1107 failed

return {} < {}
--> error "p:1: attempt to compare two table values"
--# 2 1288 failed

return 1 .. {}
--> error "p:1: attempt to concatenate a table value"
--# 2 1193 failed

return undefined
--> error "p:1: Script attempted to access nonexistent global variable 'undefined'"
--# 2 1127 failed

defined = 1
--> error "p:1: Attempt to modify a readonly table"
--# 2 1095 failed

return ('x'):rep({})
--> error "p:1: bad argument #1 to 'rep' (number expected, got table)"
--# 6 1210 failed

local function f() error('two', 2) end
local function g()
f()
end
return pcall(g)
--> false, "p:3: two"
--# 77 1192

return select(2, pcall(error, {code = 1})), select(2, pcall(error, {err = 'text'})), pcall(error)
--> {"code"=1}, "text", false, nil
--# 204 1344

return xpcall(function() error({err = 'kept'}) end, function(e) return e end)
--> false, {"err"="kept"}
--# 73 1280

return xpcall(error, error)
--> false, "error in error handling"
--# 4229 1024

local function f() return 1 + f() end return pcall(f)
--> false, "p:1: stack overflow"
--# 40066 4193411

local co = coroutine.create(function(a) local b = coroutine.yield(a + 1) return b * 2 end) return {coroutine.resume(co, 1)}, coroutine.status(co), {coroutine.resume(co, 5)}, coroutine.status(co), coroutine.resume(co)
--> {1=true,2=2}, "suspended", {1=true,2=10}, "dead", false, "cannot resume dead coroutine"
--# 15 2540

local outer outer = coroutine.create(function() return coroutine.wrap(function() return coroutine.status(outer), coroutine.resume(outer) end)() end) return coroutine.resume(outer)
--> true, "normal", false, "cannot resume normal coroutine"
--# 16 3550

return coroutine.wrap(function() return pcall(coroutine.yield) end)()
--> false, "attempt to yield across metamethod/C-call boundary"
--# 74 2306

coroutine.wrap(function() error('inside') end)()
--> error "p:1: p:1: inside"
--# 73 2315 failed

return loadstring('return ... + 1')(2), select(2, loadstring('x x')), pcall(loadstring('error("e")', '=name'))
--> 3, "[string "x x"]:1: '=' expected near 'x'", false, "name:1: e"
--# 442 4351

local parts = {'return ', '4', '2'} return load(function() return table.remove(parts, 1) end)()
--> 42
--# 122 2393

return _VERSION, _G._G == _G, rawget(_G, 'string') == string, rawget(_G, 'none'), getmetatable('').__index == string
--> "Lua 5.1", true, true, nil, true
--# 7 5152

if true then
return 1
--> error "p:2: 'end' expected (to close 'if' at line 1) near '<eof>'"
--# 0 0 failed

return 'unfinished
--> error "p:1: unfinished string near '<eof>'"
--# 0 0 failed

for i = 1 do end
--> error "p:1: ',' expected near 'do'"
--# 0 0 failed

return 1..2
--> error "p:1: malformed number near '1..2'"
--# 0 0 failed

return ('Hello'):sub(2, -2), ('Hello'):upper(), ('Hello'):reverse(), ('ab'):rep(3), string.char(104, 0), ('abc'):byte(-2, 9)
--> "ell", "HELLO", "olleH", "ababab", "h\000", 98, 99
--# 16 1207

return string.format('%d %5s|%-5s|%05.1f %x %#o %e %g %q %c%%', 1766792345123, 'a', 'b', 2.25, 255, 8, 12345.678, 1e20, 'a\n"', 65)
--> "1766792345123     a|b    |002.2 ff 010 1.234568e+04 1e+20 "a\\010\"" A%"
--# 125 1192

return string.format('%.17g %.0f %.0f %+.3d %.20f', 0.1, 0.5, 1.5, 7, 0.1)
--> "0.10000000000000001 0 2 +007 0.10000000000000000555"
--# 120 1158

return {('a.b'):find('.', 1, true)}, {('key:12:x'):find('(%d+):()')}, ('  trim '):match('^%s*(.-)%s*$'), ('f(a(b))c'):match('%b()')
--> {1=2,2=2}, {1=5,2=7,3="12",4=8}, "trim", "(a(b))"
--# 62 1420

return {('abc'):gsub('', '-')}, {('a b'):gsub('(%w) (%w)', '%2%1')}, {('THE (quick)'):gsub('%f[%a]%a+', {THE = 1})}, ('abc'):gsub('.', string.upper, 2)
--> {1="-a-b-c-",2=4}, {1="ba",2=1}, {1="1 (quick)",2=2}, "ABc", 2
--# 53 2041

local r = {} for k, v in ('a=1, b=2'):gmatch('(%w+)=(%w+)') do r[k] = v end return r
--> {"a"="1","b"="2"}
--# 38 1839

return ('a'):find('[a')
--> error "p:1: malformed pattern (missing ']')"
--# 7 1092 failed

local t = {1, 2} table.insert(t, 3) table.insert(t, 1, 0) return table.remove(t, 2), table.remove(t), table.concat(t, ','), table.getn(t)
--> 1, 3, "0,2", 2
--# 15 1320

local t = {} for i = 1, 20 do t[i] = i * 7 % 20 end table.sort(t, function(a, b) return a % 3 < b % 3 end) return table.concat(t, ' ')
--> "0 18 9 3 15 12 6 19 4 13 10 16 1 7 5 14 2 11 17 8"
--# 304 2976

return math.floor(-2.5), math.ceil(2.1), math.fmod(-7, 3), math.max(1, 3, 2), math.sqrt(2), {math.modf(-2.5)}, math.ldexp(1, 10), math.frexp(10)
--> -3, 3, -1, 3, 1.4142135623730951, {1=-2,2=-0.5}, 1024, 0.625, 4
--# 14 1152

math.randomseed(42) return math.random(), math.random(100), math.random(-5, 5)
--> 0.74452500033403046, 35, -4
--# 8 1024

return bit.band(0xff, 0x0f, 7), bit.bor(1, 2), bit.bxor(5, 1), bit.bnot(0), bit.lshift(1, 31), bit.rshift(-1, 28), bit.arshift(-256, 4), bit.rol(1, 33), bit.tobit(2 ^ 32 + 5), bit.tohex(255, -4)
--> 7, 3, 4, -1, -2147483648, 15, -16, 2, 5, "00FF"
--# 22 1060

return struct.pack('>HI3<dc0s', 258, 3, 1.5, 'ab', 'z'), struct.size('!bdi2'), struct.unpack('Lc0b', struct.pack('Lc0b', 3, 'abc', -2))
--> "\001\002\000\000\003\000\000\000\000\000\000\248?abz\000", 18, "abc", -2, 13
--# 30 1181

return cjson.encode({1, 'a/\n\1', {k = {}}, cjson.null, 0.1, 1766792345123456}), cjson.encode({[3] = true})
--> "[1,"a\/\n\u0001",{"k":{}},null,0.1,1.7667923451235e+15]", "[null,null,true]"
--# 85 2085

return cjson.decode('{"a": [1, 2.5e1, null, "\\u00e9\\ud83d\\ude00"], "b": {}}')
--> {"a"={1=1,2=25,3=userdata,4="\195\169\240\159\152\128"},"b"={}}
--# 31 1728

return select(2, pcall(cjson.decode, '[1,]')), select(2, pcall(cjson.encode, {[100] = 1})), pcall(cjson.encode, 1 / 0)
--> "Expected value but found T_ARR_END at character 4", "Cannot serialise table: excessively sparse array", false, "Cannot serialise number: must not be NaN or Inf"
--# 215 1632

local t = {} t[1] = t return #cmsgpack.pack(t), pcall(cjson.encode, t)
--> 17, false, "Cannot serialise, excessive nesting (1001)"
--# 2107 35308

return cmsgpack.pack(1, -33, 300, 2 ^ 40, 0.5, 0.1, 'a', {1, 2}, {k = false}, nil)
--> "\001\208\223\205\001,\207\000\000\001\000\000\000\000\000\202?\000\000\000\203?\185\153\153\153\153\153\154\161a\146\001\002\129\161k\194\192"
--# 27 1422

return {cmsgpack.unpack(cmsgpack.pack({a = {1, -70000}}, 'x'))}, {cmsgpack.unpack_one('\1\2')}, pcall(cmsgpack.unpack, '\146\1')
--> {1={"a"={1=1,2=-70000}},2="x"}, {1=1,2=1}, false, "Missing bytes in input."
--# 93 2161
