package io.hotshot4j.runtime.internal.context;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.DecodeException;
import io.hotshot4j.core.message.RangeRequest;
import io.hotshot4j.core.message.RangeResponse;
import io.hotshot4j.runtime.internal.epoch.EndExchange;
import io.hotshot4j.runtime.internal.epoch.EpochTable;
import io.hotshot4j.runtime.internal.epoch.RoundTripProbe;
import io.hotshot4j.runtime.internal.lane.Scheduling;
import io.hotshot4j.runtime.internal.net.NonMemberLimits;
import io.hotshot4j.runtime.internal.net.Outbound;
import io.hotshot4j.runtime.internal.net.RangeWindow;
import io.hotshot4j.runtime.internal.range.RangeCheck;
import io.hotshot4j.runtime.internal.range.RangeFetcher;
import io.hotshot4j.runtime.internal.verify.PendingRequests;
import io.hotshot4j.runtime.internal.verify.Rejections;
import io.hotshot4j.runtime.internal.wire.WireCodec;
import io.hotshot4j.transport.PeerId;
import java.util.function.LongSupplier;

/** A node's knowledge of its peers, and its means of exchanging frames with them. */
public record Networking(
    PeerId self,
    PeerTable peers,
    Connection connection,
    MemberPeers members,
    NonMemberLimits nonMembers,
    Rejections rejections,
    WireCodec codec,
    PendingRequests pendingRequests,
    Outbound outbound,
    RangeFetcher ranges,
    EndExchange ends,
    RoundTripProbe roundTrips,
    Submitters submitters) {

  static Networking of(
      NodeComponents components, EpochTable epochs, Connection connection, Scheduling clocks) {
    LongSupplier nanoTime = clocks::nanoTime;
    var peers = new PeerTable(connection);
    var members = new MemberPeers(epochs);
    var nonMembers = new NonMemberLimits(epochs.current().peers(), nanoTime);
    members.follow(nonMembers::setMembers);
    var rejections = new Rejections(nanoTime);
    var codec = new WireCodec(components.wireLimits());
    var pending = new PendingRequests();
    PeerId self = components.self().toPeerId();
    var outbound = new Outbound(components.transport(), codec, self, pending, nonMembers, nanoTime);
    var ends = new EndExchange(epochs, outbound::send, rejections::add, nanoTime);
    var submitters = new Submitters(epochs, members, components.transport(), rejections, clocks);
    var check =
        new RangeCheck(
            epochs, components.application(), components.crypto().verifier(), rejections);
    int blockBytes = components.genesis().maxBlockBytes();
    return new Networking(
        self,
        peers,
        connection,
        members,
        nonMembers,
        rejections,
        codec,
        pending,
        outbound,
        new RangeFetcher(outbound::send, check::verified, peers::isPresent, blockBytes, nanoTime),
        ends,
        new RoundTripProbe(
            self, () -> epochs.history().latest(), peers::isPresent, outbound::send, nanoTime),
        submitters);
  }

  /**
   * Requests a block range from a peer for the replica. A non-member first announces that it will
   * acknowledge the response.
   */
  public void askForRange(PeerId peer, RangeRequest request) {
    if (nonMembers.appliesTo(self)) {
      outbound.send(peer, RangeWindow.ANNOUNCEMENT);
    }
    ranges.askForReplica(peer, request);
  }

  /**
   * Passes a range response to the fetcher. Returns false if it answers the replica's request, so
   * that the caller must deliver it to the replica, and true if it was consumed or dropped.
   * Thread-safe.
   */
  public boolean takesRange(PeerId from, Bytes frame) {
    try {
      if (!ranges.awaits(from)) {
        return true;
      }
      if (frame.length() >= RangeWindow.MIN_RANGE_BYTES && nonMembers.appliesTo(self)) {
        outbound.send(from, RangeWindow.ACKNOWLEDGMENT);
      }
      return !ranges.onAnswer(from, (RangeResponse) codec.decode(frame), frame.length());
    } catch (DecodeException e) {
      rejections.add(from, String.valueOf(e.getMessage()));
      return true;
    }
  }
}
