package io.hotshot4j.runtime.internal.context;

import io.hotshot4j.runtime.internal.epoch.EndExchange;
import io.hotshot4j.runtime.internal.epoch.EpochTable;
import io.hotshot4j.runtime.internal.epoch.RoundTripProbe;
import io.hotshot4j.runtime.internal.lane.Scheduling;
import io.hotshot4j.runtime.internal.net.NonMemberLimits;
import io.hotshot4j.runtime.internal.net.Outbound;
import io.hotshot4j.runtime.internal.verify.PendingRequests;
import io.hotshot4j.runtime.internal.verify.Rejections;
import io.hotshot4j.runtime.internal.wire.WireCodec;
import io.hotshot4j.transport.PeerId;
import java.util.function.LongSupplier;

/** A node's knowledge of its peers, and its means of exchanging frames with them. */
public record Networking(
    PeerTable peers,
    Connection connection,
    MemberPeers members,
    NonMemberLimits nonMembers,
    Rejections rejections,
    WireCodec codec,
    PendingRequests pendingRequests,
    Outbound outbound,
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
    return new Networking(
        peers,
        connection,
        members,
        nonMembers,
        rejections,
        codec,
        pending,
        outbound,
        ends,
        new RoundTripProbe(
            self, () -> epochs.history().latest(), peers::isPresent, outbound::send, nanoTime),
        submitters);
  }
}
