apiVersion: v2
name: raftwood
description: A Raft-replicated store for Redis, hustdb and DT clients
version: 1.3.0
appVersion: "1.3.0"
