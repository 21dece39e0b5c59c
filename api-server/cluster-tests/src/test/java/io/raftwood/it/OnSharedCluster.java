package io.raftwood.it;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * For tests that take a cluster as a parameter: a {@link ProcessCluster} if they ask for that type,
 * otherwise an {@link EmbeddedCluster}. They stop no node, change no setting and use keys of their
 * own. They run before all others, so that one cluster serves them all.
 */
@Target(ElementType.TYPE)
@Retention(RetentionPolicy.RUNTIME)
@Order(1)
@ExtendWith(SharedCluster.class)
public @interface OnSharedCluster {}
