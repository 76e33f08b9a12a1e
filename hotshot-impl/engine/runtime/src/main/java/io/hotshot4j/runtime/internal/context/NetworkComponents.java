package io.hotshot4j.runtime.internal.context;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.DecodeException;
import io.hotshot4j.core.message.RangeRequest;
import io.hotshot4j.core.message.RangeResponse;
import io.hotshot4j.runtime.internal.epoch.EpochEndExchange;
import io.hotshot4j.runtime.internal.epoch.EpochTable;
import io.hotshot4j.runtime.internal.epoch.RoundTripProbe;
import io.hotshot4j.runtime.internal.lane.Scheduling;
import io.hotshot4j.runtime.internal.net.NonMemberRangeSendWindow;
import io.hotshot4j.runtime.internal.net.NonMemberSendLimits;
import io.hotshot4j.runtime.internal.net.OutboundSender;
import io.hotshot4j.runtime.internal.range.RangeFetcher;
import io.hotshot4j.runtime.internal.range.RangeResponseVerifier;
import io.hotshot4j.runtime.internal.verify.PendingRequests;
import io.hotshot4j.runtime.internal.verify.RejectedFrameCounter;
import io.hotshot4j.runtime.internal.wire.WireCodec;
import io.hotshot4j.runtime.internal.wire.WireLimits;
import io.hotshot4j.transport.Admission;
import io.hotshot4j.transport.PeerId;
import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.function.IntSupplier;
import java.util.function.LongSupplier;

/** A node's knowledge of its peers, and its means of exchanging frames with them. */
public record NetworkComponents(
    PeerId self,
    ConnectedPeerSet peers,
    QuorumConnectivity connection,
    PeersTreatedAsMembers members,
    NonMemberSendLimits nonMembers,
    RejectedFrameCounter rejections,
    WireCodec codec,
    PendingRequests pendingRequests,
    OutboundSender outbound,
    RangeFetcher ranges,
    EpochEndExchange ends,
    RoundTripProbe roundTrips,
    SubmitterPolicy submitterPolicy) {

  static NetworkComponents of(
      NodeComponents components,
      EpochTable epochs,
      QuorumConnectivity connection,
      Scheduling clocks) {
    LongSupplier nanoTime = clocks::nanoTime;
    var peers = new ConnectedPeerSet(connection);
    var members = new PeersTreatedAsMembers(epochs);
    var nonMembers = new NonMemberSendLimits(epochs.current().peers(), nanoTime);
    members.follow(nonMembers::setMembers);
    var rejections = new RejectedFrameCounter(nanoTime);
    var codec = new WireCodec(components.wireLimits());
    var pending = new PendingRequests();
    PeerId self = components.self().toPeerId();
    var outbound =
        new OutboundSender(components.transport(), codec, self, pending, nonMembers, nanoTime);
    var ends = new EpochEndExchange(epochs, outbound::send, rejections::add, nanoTime);
    var submitterPolicy =
        new SubmitterPolicy(epochs, members, components.transport(), rejections, clocks);
    var check =
        new RangeResponseVerifier(
            epochs, components.application(), components.crypto().verifier(), rejections);
    IntSupplier blockBytes = () -> epochs.latestLimits().maxBlockBytes();
    return new NetworkComponents(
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
        submitterPolicy);
  }

  /**
   * Returns the answer to a frame that is longer than the present limit, or empty if it fits. Its
   * sender may be honest and in a later epoch, so it is banned only for a length that no epoch
   * allows. Thread-safe.
   */
  public Optional<Admission> dropIfTooLong(PeerId from, ByteBuffer frame) {
    int limit = codec.limits().frameBytes();
    if (frame.remaining() <= limit) {
      return Optional.empty();
    }
    String reason = "frame of " + frame.remaining() + " bytes, at most " + limit + " allowed";
    if (frame.remaining() > WireLimits.MAX_RAISED_FRAME_BYTES) {
      rejections.add(from, reason);
      return Optional.of(Admission.BANNED);
    }
    rejections.add(
        from,
        reason,
        "This node may be behind. If this continues after it has caught up, check that peer");
    return Optional.of(Admission.ACCEPTED);
  }

  /**
   * Requests a block range from a peer for the replica. If this node is not a member, it first
   * announces that it will acknowledge the response, for the peer's flow control.
   */
  public void askForRange(PeerId peer, RangeRequest request) {
    if (nonMembers.appliesTo(self)) {
      outbound.send(peer, NonMemberRangeSendWindow.ANNOUNCEMENT);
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
      if (frame.length() >= NonMemberRangeSendWindow.MIN_RANGE_BYTES
          && nonMembers.appliesTo(self)) {
        outbound.send(from, NonMemberRangeSendWindow.ACKNOWLEDGMENT);
      }
      return !ranges.onAnswer(from, (RangeResponse) codec.decode(frame), frame.length());
    } catch (DecodeException e) {
      rejections.add(from, String.valueOf(e.getMessage()));
      return true;
    }
  }
}
