// go-redis, by Sentinel or as a cluster client. WritingClients says how this is called.
package main

import (
	"fmt"
	"os"
	"strings"
	"time"

	"gopkg.in/redis.v5"
)

func nodes(variable string) (all []string) {
	for _, port := range strings.Split(os.Getenv(variable), ",") {
		all = append(all, "127.0.0.1:"+port)
	}
	return all
}

func writer(name string) func(begun int64) error {
	if strings.HasSuffix(name, "-cluster") {
		client := redis.NewClusterClient(&redis.ClusterOptions{
			Addrs: nodes("CLUSTER"), Password: "secret",
			DialTimeout: 2 * time.Second, ReadTimeout: 5 * time.Second,
		})
		return func(begun int64) error { return client.SAdd(name, begun).Err() }
	}
	client := redis.NewFailoverClient(&redis.FailoverOptions{
		MasterName: "mymaster", SentinelAddrs: nodes("SENTINELS"), Password: "secret",
		DialTimeout: 2 * time.Second, ReadTimeout: 5 * time.Second,
	})
	return func(int64) error { return client.Incr(name).Err() }
}

func main() {
	name := os.Args[1]
	for write := writer(name); ; time.Sleep(100 * time.Millisecond) {
		begun, outcome := time.Now(), "ok"
		if err := write(begun.UnixMilli()); err != nil {
			outcome = err.Error()
		}
		fmt.Println(name, begun.UnixMilli(), time.Now().UnixMilli(), outcome)
	}
}
