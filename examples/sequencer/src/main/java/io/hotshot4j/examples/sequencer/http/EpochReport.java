package io.hotshot4j.examples.sequencer.http;

import io.hotshot4j.api.EpochStatus;
import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.Epoch;
import io.hotshot4j.api.types.EpochHistory;
import io.hotshot4j.api.types.Membership;
import io.hotshot4j.api.types.PublicKey;
import io.hotshot4j.light.Checkpoint;
import io.hotshot4j.program.internal.members.MembersStatus;
import java.util.List;
import java.util.Optional;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/**
 * The JSON form of a node's current epoch, for {@code status/epoch} and the status web page.
 *
 * @param supported whether this release implements the protocol version
 * @param checkpoint the height and hash of the previous epoch's last block; null in the first
 * @param formerMember whether the node was a member of an earlier epoch, and is none now
 * @param mayLeave whether the network no longer needs the node
 */
record EpochReport(
    long epoch,
    long firstHeight,
    int protocolVersion,
    boolean supported,
    MembersStatus.Limits limits,
    @Nullable String checkpoint,
    boolean formerMember,
    boolean mayLeave,
    @Nullable Change change) {

  /**
   * A pending change of members, limits or protocol version.
   *
   * @param limits the next limits, which may be the current ones
   * @param members the next committee
   * @param missing the keys of the current and next members that are not ready
   */
  record Change(
      long dueSinceMillis,
      int protocolVersion,
      MembersStatus.Limits limits,
      List<Shapes.Seat> members,
      List<String> missing) {
    static Change of(EpochStatus.Change change) {
      return new Change(
          change.dueSince().toEpochMilli(),
          change.protocolVersion(),
          MembersStatus.Limits.of(change.limits()),
          Shapes.Seat.of(change.committee()),
          change.missing().stream().map(key -> "0x" + key).toList());
    }
  }

  static EpochReport of(NodeGateway node, EpochStatus status) {
    Membership now = status.membership();
    Block root = now.root();
    return new EpochReport(
        now.epoch().value(),
        root.height().value() + 1,
        now.protocolVersion(),
        status.isSupported(),
        MembersStatus.Limits.of(now.limits()),
        now.epoch().equals(Epoch.FIRST)
            ? null
            : new Checkpoint(root.height(), root.commitment()).toString(),
        node.key()
            .filter(key -> now.committee().indexOf(key).isEmpty())
            .flatMap(key -> node.epochs().filter(history -> wasMember(key, history, now)))
            .isPresent(),
        node.mayLeave(),
        status.change().map(Change::of).orElse(null));
  }

  private static boolean wasMember(PublicKey key, EpochHistory history, Membership now) {
    return LongStream.range(Epoch.FIRST.value(), now.epoch().value())
        .mapToObj(number -> history.membership(new Epoch(number)))
        .flatMap(Optional::stream)
        .anyMatch(earlier -> earlier.committee().indexOf(key).isPresent());
  }
}
