package io.hotshot4j.node.members;

import io.hotshot4j.api.types.BlockLimits;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Membership;
import java.time.Instant;
import java.util.Optional;

/** The status that {@link Members} returns. */
record DefaultChangeStatus(
    Optional<String> staleReason,
    Membership membership,
    Roster roster,
    Instant time,
    long lastNumber,
    Optional<Hash> lastChange,
    Optional<Change> held,
    Optional<Roster> due,
    Optional<BlockLimits> dueLimits,
    Optional<Long> dueNumber,
    Optional<Instant> dueExpiry)
    implements ChangeStatus {}
