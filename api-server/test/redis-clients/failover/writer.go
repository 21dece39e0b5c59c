// go-redis, by Sentinel. WritingClients says how this is called.
package main

import (
	"fmt"
	"os"
	"strings"
	"time"

	"gopkg.in/redis.v5"
)

func main() {
	var nodes []string
	for _, port := range strings.Split(os.Getenv("SENTINELS"), ",") {
		nodes = append(nodes, "127.0.0.1:"+port)
	}
	client := redis.NewFailoverClient(&redis.FailoverOptions{
		MasterName: "mymaster", SentinelAddrs: nodes, Password: "secret",
		DialTimeout: 2 * time.Second, ReadTimeout: 5 * time.Second,
	})
	for name := os.Args[1]; ; time.Sleep(100 * time.Millisecond) {
		begun, outcome := time.Now(), "ok"
		if err := client.Incr(name).Err(); err != nil {
			outcome = err.Error()
		}
		fmt.Println(name, begun.UnixMilli(), time.Now().UnixMilli(), outcome)
	}
}
