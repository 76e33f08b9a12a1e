package io.hotshot4j.core;

import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.View;
import io.hotshot4j.core.safety.SafetyRecord;
import java.util.Optional;

/**
 * The status of a replica at one moment.
 *
 * @param view the current view
 * @param leader the index of that view's leader
 * @param record its latest signed statements and highest certificates
 * @param decided the last decided block
 * @param certifiedHeight the height of the highest block known to be certified, decided or not; a
 *     lower bound on the network's progress
 * @param failedViews the number of failed views since the last decide
 * @param gaveUp whether it has timed out in the current view
 * @param signs whether it may sign in the current view
 * @param homecoming its progress in rejoining; present from the loss of the safety record until the
 *     signing floor is passed
 */
public record ReplicaStatus(
    View view,
    int leader,
    SafetyRecord record,
    Block decided,
    BlockHeight certifiedHeight,
    int failedViews,
    boolean gaveUp,
    boolean signs,
    Optional<Homecoming> homecoming) {}
