<?php
// PHP's sessions, and the cache, rate limiter and locks of Laravel, over phpredis.
require 'Illuminate/Cache/autoload.php';
require 'Illuminate/Redis/autoload.php';

use Illuminate\Cache\{RateLimiter, RedisStore, Repository};
use Illuminate\Redis\RedisManager;

function expect($wanted, $found): void
{
    if ($wanted !== $found) {
        throw new RuntimeException(json_encode(['wanted' => $wanted, 'found' => $found]));
    }
}

$port = (int) explode(',', getenv('PORTS'))[0];

session_start(['save_handler' => 'redis', 'save_path' => "tcp://127.0.0.1:$port?database=7"]);
$_SESSION['basket'] = ['tea'];
session_write_close();
$_SESSION = [];
session_start();
expect(['basket' => ['tea']], $_SESSION);
session_destroy();

$node = ['host' => '127.0.0.1', 'port' => $port, 'database' => 7];
$cache = new Repository(new RedisStore(new RedisManager(null, 'phpredis', ['default' => $node])));
expect([true, false], [$cache->add('tea', 'green', 600), $cache->add('tea', 'black', 600)]);
expect('green', $cache->get('tea'));

$limiter = new RateLimiter($cache);
expect([true, true, false], array_map(fn () => $limiter->attempt('login', 2, fn () => true, 600), range(1, 3)));

$lock = $cache->lock('till', 600);
expect([true, false, true], [$lock->get(), $cache->lock('till', 600)->get(), $lock->release()]);
$cache->flush();
