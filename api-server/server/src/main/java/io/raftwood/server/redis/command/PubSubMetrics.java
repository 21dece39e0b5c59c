package io.raftwood.server.redis.command;

import io.prometheus.metrics.core.metrics.CounterWithCallback;
import io.prometheus.metrics.core.metrics.GaugeWithCallback;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import io.raftwood.redis.pubsub.PubSub;
import io.raftwood.redis.pubsub.Topic;
import java.util.List;
import java.util.Locale;

/** The figures of a node's subscribers, for Prometheus and for {@code INFO}. */
public record PubSubMetrics(PubSub pubSub) {
  public void register(PrometheusRegistry registry) {
    GaugeWithCallback.builder()
        .name("raftwood_redis_subscribers")
        .help("Connections of Redis' clients that have a subscription.")
        .callback(callback -> callback.call(pubSub.figures().subscribers()))
        .register(registry);
    GaugeWithCallback.builder()
        .name("raftwood_redis_topics")
        .help("Different channels, patterns and shard channels that have subscribers.")
        .labelNames("kind")
        .callback(callback ->
            pubSub.figures().topics().forEach((kind, n) -> callback.call(n, label(kind))))
        .register(registry);
    GaugeWithCallback.builder()
        .name("raftwood_redis_message_backlog_bytes")
        .help("Memory of the messages that wait for subscribers.")
        .callback(callback -> callback.call(pubSub.figures().backlogBytes()))
        .register(registry);
    CounterWithCallback.builder()
        .name("raftwood_redis_messages_delivered_total")
        .help("Messages and keyspace notifications queued for subscribers, once for each.")
        .callback(callback -> callback.call(pubSub.figures().delivered()))
        .register(registry);
    CounterWithCallback.builder()
        .name("raftwood_redis_subscribers_closed_total")
        .help("Subscribers closed because they would have missed a message, by reason.")
        .labelNames("reason")
        .callback(
            callback -> pubSub.figures().closed().forEach((why, n) -> callback.call(n, label(why))))
        .register(registry);
  }

  private static String label(Enum<?> value) {
    return value.name().toLowerCase(Locale.ROOT);
  }

  /** Lines of the section {@code Stats}. */
  List<String> stats() {
    PubSub.Figures now = pubSub.figures();
    return List.of(
        "pubsub_channels:" + now.topics().get(Topic.Kind.CHANNEL),
        "pubsub_patterns:" + now.topics().get(Topic.Kind.PATTERN),
        "pubsubshard_channels:" + now.topics().get(Topic.Kind.SHARD));
  }
}
