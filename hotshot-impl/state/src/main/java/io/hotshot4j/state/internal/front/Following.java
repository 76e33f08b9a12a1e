package io.hotshot4j.state.internal.front;

import io.hotshot4j.l1.L1Follower;
import io.hotshot4j.node.NodeExtension;
import java.util.function.Predicate;

/** Carries a follower that may allow a bridge to the builder, which has no public method for it. */
public record Following(L1Follower follower, Predicate<NodeExtension> isSettlement)
    implements NodeExtension {}
