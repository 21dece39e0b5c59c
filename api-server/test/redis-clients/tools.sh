# shellcheck shell=bash
# redis-cli and redis-benchmark, at a node that stays. RedisClientPrograms says how this is called.
set -euo pipefail
port=$2

cli() { redis-cli -p "$port" "$@"; }

# Fails unless the lines of the input are the words $1.
is() {
  local said
  said=$(paste -sd' ')
  [[ $said = "$1" ]] || { echo "line ${BASH_LINENO[0]}: '$said' instead of '$1'" && return 1; }
}

use() {
  local p=cli:$1
  cli <<END | is 'OK v 1 1 user ann 1 1 2 bob 2 OK  1 OK QUEUED QUEUED 2 2'
SET $p:cache v EX 600
GET $p:cache
PERSIST $p:cache
HSET $p:session user ann
HGETALL $p:session
INCR $p:rate
EXPIRE $p:rate 600 NX
ZADD $p:board 1.5 ann 2 bob
ZREVRANGE $p:board 0 0 WITHSCORES
SET $p:lock mine NX PX 600000
SET $p:lock other NX PX 600000
EVAL "if redis.call('get', KEYS[1]) == ARGV[1] then return redis.call('del', KEYS[1]) end return 0" 1 $p:lock mine
MULTI
INCR $p:rate
GET $p:rate
EXEC
END
  cli --json HGETALL "$p:session" | is '{"user":"ann"}'
  seq -f "SET $p:item:%g v" 3 | cli --pipe | tail -1 | is 'errors: 0, replies: 3'
  cli --scan --pattern "$p:item:*" | sort | is "$p:item:1 $p:item:2 $p:item:3"
  cli --bigkeys >/dev/null
  # A warning would be one more line.
  redis-benchmark -p "$port" -n 100 --csv -t ping,set,get,incr,sadd,hset,spop,zadd,zpopmin,mset 2>&1 | cut -d'"' -f2 |
    is 'test PING_INLINE PING_MBULK SET GET INCR SADD HSET SPOP ZADD ZPOPMIN MSET (10 keys)'
}

redis-cli --version
use before
echo ready
read -r
until [[ $(cli SET cli:led yes) = OK ]]; do sleep 0.1; done
cli GET cli:before:cache | is v
use after
