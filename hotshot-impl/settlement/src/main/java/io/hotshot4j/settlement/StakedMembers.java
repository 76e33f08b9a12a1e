package io.hotshot4j.settlement;

import io.hotshot4j.l1.L1Follower;
import io.hotshot4j.node.NodeExtension;
import io.hotshot4j.node.members.Members;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/** Takes a network's members and their stakes from a stake table on L1. */
public final class StakedMembers implements NodeExtension {
  private StakedMembers() {}

  /** Returns a builder. */
  public static Builder builder(String table, URI provider, Members members, L1Follower follower) {
    return new Builder();
  }

  /** Returns what the last poll found. Does not block. */
  public StakeStatus status() {
    return new StakeStatus(
        OptionalLong.empty(), 0, List.of(), false, "the node has not started", Optional.empty());
  }

  /** Returns the API URLs of the sealed seats, unchecked. Does not block. */
  public List<URI> urls() {
    return List.of();
  }

  /** Configures the extension. */
  public static final class Builder {
    private Builder() {}

    /** Sets the time between polls, from 100 ms to a minute. The default is 4 seconds. */
    public Builder pollInterval(Duration interval) {
      return this;
    }

    /** Returns the extension. */
    public StakedMembers build() {
      return new StakedMembers();
    }
  }
}
