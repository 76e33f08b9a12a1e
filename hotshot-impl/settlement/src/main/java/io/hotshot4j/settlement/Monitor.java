package io.hotshot4j.settlement;

import io.hotshot4j.l1.L1Follower;
import io.hotshot4j.l1.L1Status;
import io.hotshot4j.node.NodeRun;
import io.hotshot4j.settlement.EthereumStatus.Cause;
import io.hotshot4j.support.internal.text.Problems;
import java.util.EnumMap;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;

/** Keeps a node's {@link EthereumStatus} across its runs. One thread checks, and any may read. */
final class Monitor {
  private final Optional<L1Follower> follower;
  private volatile Optional<NodeRun> run = Optional.empty();
  private volatile Optional<LightClient> client = Optional.empty();
  private volatile Optional<String> unreadable = Optional.empty();

  Monitor(Optional<L1Follower> follower) {
    this.follower = follower;
  }

  void watch(NodeRun started) {
    run = Optional.of(started);
  }

  void watch(LightClient started) {
    client = Optional.of(started);
  }

  void succeeded() {
    unreadable = Optional.empty();
  }

  void failed(Exception failure) {
    unreadable = Optional.of("cannot read the contracts on L1: " + Problems.text(failure));
  }

  EthereumStatus status() {
    Optional<L1Status> following = follower.map(it -> part(L1Status.class).orElseGet(it::status));
    Optional<StakeStatus> stakes = part(StakedMembers.class).map(StakedMembers::status);
    Optional<LightClient.WriterStatus> writer = client.flatMap(LightClient::writer);
    Map<Cause, String> all = new EnumMap<>(Cause.class);
    following.flatMap(L1Status::problem).ifPresent(it -> all.put(Cause.FOLLOWER_FAILING, it));
    stakes.flatMap(StakeStatus::problem).ifPresent(it -> all.put(Cause.STAKES_FAILING, it));
    writer.flatMap(it -> it.problem()).ifPresent(it -> all.put(Cause.WRITER_FAILING, it));
    unreadable
        .or(() -> client.flatMap(LightClient::problem))
        .ifPresent(it -> all.put(Cause.CONTRACTS_UNREADABLE, it));
    OptionalLong settled = client.stream().mapToLong(LightClient::settledHeight).findAny();
    return new EthereumStatus(
        all, following, stakes, settled, Optional.empty(), writer, Optional.empty());
  }

  private <T> Optional<T> part(Class<T> type) {
    return run.flatMap(it -> it.find(type));
  }
}
