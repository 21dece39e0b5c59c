package io.raftwood.bench.wire;

import java.net.InetSocketAddress;

/** The protocol of a load. Which operations it supports depends on its {@link Requests}. */
public enum Dialect {
  /** Raftwood's HTTP API: hustdb's and the trees'. */
  HUSTDB {
    @Override
    public Requests requests(InetSocketAddress endpoint, RequestShape shape) {
      return new HustdbRequests(endpoint, shape);
    }

    @Override
    public ResponseFramer responses(RequestShape shape) {
      return new HttpResponses();
    }
  },
  /** The JSON gateway of etcd 3.4 and later. */
  ETCD_JSON {
    @Override
    public Requests requests(InetSocketAddress endpoint, RequestShape shape) {
      return new EtcdRequests(endpoint, shape);
    }

    @Override
    public ResponseFramer responses(RequestShape shape) {
      return new HttpResponses();
    }
  },
  /** etcd's own: gRPC. */
  ETCD_GRPC {
    @Override
    public Requests requests(InetSocketAddress endpoint, RequestShape shape) {
      return new GrpcRequests(endpoint, shape);
    }

    @Override
    public ResponseFramer responses(RequestShape shape) {
      return new GrpcResponses();
    }
  },
  /** ZooKeeper's. */
  ZOOKEEPER {
    @Override
    public Requests requests(InetSocketAddress endpoint, RequestShape shape) {
      return new ZooKeeperRequests(shape);
    }

    @Override
    public ResponseFramer responses(RequestShape shape) {
      return new ZooKeeperResponses();
    }
  },
  /** RESP to Raftwood and Kvrocks, which reply to a write when it is durable. */
  REDIS_NO_WAIT {
    @Override
    public Requests requests(InetSocketAddress endpoint, RequestShape shape) {
      return RedisRequests.of(shape, false);
    }

    @Override
    public ResponseFramer responses(RequestShape shape) {
      return new RedisResponses(shape, false);
    }
  },
  /** RESP to Redis and Valkey, which must be told to wait for a replica. */
  REDIS {
    @Override
    public Requests requests(InetSocketAddress endpoint, RequestShape shape) {
      return RedisRequests.of(shape, true);
    }

    @Override
    public ResponseFramer responses(RequestShape shape) {
      return new RedisResponses(shape, true);
    }
  },
  /** NATS, to a key-value bucket of JetStream. */
  NATS {
    @Override
    public Requests requests(InetSocketAddress endpoint, RequestShape shape) {
      return new NatsRequests(shape);
    }

    @Override
    public ResponseFramer responses(RequestShape shape) {
      return new NatsResponses();
    }
  };

  /** The requests of one connection to {@code endpoint}. */
  public abstract Requests requests(InetSocketAddress endpoint, RequestShape shape);

  /** The responses on one connection. */
  public abstract ResponseFramer responses(RequestShape shape);
}
