// go-redis, at a node that stays and by Sentinel. RedisClientPrograms says how this is called.
package main

import (
	"fmt"
	"os"
	"time"

	"gopkg.in/redis.v5"
)

const ttl = 10 * time.Minute

func must[T any](value T, err error) T {
	if err != nil {
		panic(err)
	}
	return value
}

func same(found any, expected string) {
	if fmt.Sprint(found) != expected {
		panic(fmt.Sprintf("%v instead of %s", found, expected))
	}
}

func use(client *redis.Client, p string) {
	must(client.Set(p+"cache", "v", ttl).Result())
	same(must(client.Get(p+"cache").Result()), "v")
	same(must(client.TTL(p+"cache").Result()) > 0, "true")

	must(client.HMSet(p+"session", map[string]string{"user": "ann", "cart": "2"}).Result())
	same(must(client.HGetAll(p+"session").Result()), "map[cart:2 user:ann]")

	rate := client.TxPipeline()
	count := rate.Incr(p + "rate")
	rate.Expire(p+"rate", ttl)
	must(rate.Exec())
	same(count.Val(), "1")

	must(client.ZAdd(p+"board", redis.Z{Score: 1.5, Member: "ann"}, redis.Z{Score: 2, Member: "bob"}).Result())
	must(client.ZIncrBy(p+"board", 1, "ann").Result())
	same(must(client.ZRevRangeWithScores(p+"board", 0, 0).Result()), "[{2.5 ann}]")

	same(must(client.SetNX(p+"lock", "mine", ttl).Result()), "true")
	same(must(client.SetNX(p+"lock", "other", ttl).Result()), "false")
	release := redis.NewScript("return redis.call('get', KEYS[1]) == ARGV[1] and redis.call('del', KEYS[1])")
	same(must(release.Run(client, []string{p + "lock"}, "mine").Result()), "1")

	items := client.Pipeline()
	for i := 0; i < 20; i++ {
		items.Set(fmt.Sprint(p, "item:", i), i, 0)
	}
	must(items.Exec())
	found := map[string]bool{}
	for keys := client.Scan(0, p+"item:*", 0).Iterator(); keys.Next(); {
		found[keys.Val()] = true
	}
	same(len(found), "20")

	same(client.Watch(func(tx *redis.Tx) error {
		old := must(tx.Get(p + "rate").Int64())
		_, err := tx.Pipelined(func(queued *redis.Pipeline) error { return queued.Set(p+"rate", 2*old, 0).Err() })
		return err
	}, p+"rate"), "<nil>")
	same(must(client.Get(p+"rate").Result()), "2")
}

func awaitLeader(client *redis.Client) {
	for ; ; time.Sleep(200 * time.Millisecond) {
		err := client.Set("go:led", "yes", 0).Err()
		if err == nil {
			return
		}
		fmt.Println(err)
	}
}

func main() {
	var nodes []string
	for _, port := range os.Args[1:] {
		nodes = append(nodes, "127.0.0.1:"+port)
	}
	clients := map[string]*redis.Client{
		"direct": redis.NewClient(&redis.Options{Addr: nodes[1], ReadTimeout: time.Minute}),
		"sentinel": redis.NewFailoverClient(&redis.FailoverOptions{
			MasterName: "mymaster", SentinelAddrs: nodes, ReadTimeout: time.Minute,
		}),
	}
	for name, client := range clients {
		use(client, "go:"+name+":before:")
	}
	fmt.Println("ready")
	must(fmt.Scanln())
	for name, client := range clients {
		awaitLeader(client)
		same(must(client.Get("go:"+name+":before:cache").Result()), "v")
		use(client, "go:"+name+":after:")
	}
}
