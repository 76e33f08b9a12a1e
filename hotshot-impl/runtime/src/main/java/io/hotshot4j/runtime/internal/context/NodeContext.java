package io.hotshot4j.runtime.internal.context;

import io.hotshot4j.api.HotShotException;
import io.hotshot4j.api.types.Committee;
import io.hotshot4j.api.types.EpochEnd;
import io.hotshot4j.api.types.QuorumCertificate;
import io.hotshot4j.core.Recipients;
import io.hotshot4j.core.message.Certificates;
import io.hotshot4j.runtime.internal.custody.Custody;
import io.hotshot4j.runtime.internal.disperse.Inventory;
import io.hotshot4j.runtime.internal.epoch.EndExchange;
import io.hotshot4j.runtime.internal.epoch.EpochTable;
import io.hotshot4j.runtime.internal.event.EventStream;
import io.hotshot4j.runtime.internal.lane.Lane;
import io.hotshot4j.runtime.internal.lane.Scheduling;
import io.hotshot4j.runtime.internal.net.Outbound;
import io.hotshot4j.runtime.internal.net.Strangers;
import io.hotshot4j.runtime.internal.snapshot.Sources;
import io.hotshot4j.runtime.internal.verify.PendingRequests;
import io.hotshot4j.runtime.internal.verify.Rejections;
import io.hotshot4j.runtime.internal.wire.WireCodec;
import io.hotshot4j.transport.PeerId;
import io.hotshot4j.transport.Topic;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;

/** What all parts of one node share. Created before the storage is read. Any thread. */
public final class NodeContext {
  public final NodeComponents components;
  public final Scheduling scheduling;
  public final Closers closers;

  /** Stops the node. */
  public final Consumer<Throwable> onFailure;

  public final EventStream events;
  public final Reports reports;
  public final Connection connection;
  public final PeerTable peers;
  public final WireCodec codec;
  public final PendingRequests pendingRequests = new PendingRequests();
  public final Strangers strangers;
  public final Outbound outbound;
  public final Rejections rejections;
  public final EpochTable epochs;
  public final EndExchange ends;
  public final MemberPeers members;

  /** Present if payloads are dispersed. Set while the node is assembled, before it starts. */
  public Optional<Inventory> inventory = Optional.empty();

  /** Takes over storage and transport: they are in {@code closers} even if this fails. */
  public NodeContext(
      NodeComponents components,
      Scheduling scheduling,
      Closers closers,
      Consumer<Throwable> onFailure) {
    this.components = components;
    this.scheduling = scheduling;
    this.closers = closers;
    this.onFailure = onFailure;
    events = new EventStream(scheduling);
    closers.add(events::close);
    closers.add(components.storage()::close);
    closers.add(components.transport()::close);
    components.check();
    PeerId self = components.self().toPeerId();
    epochs =
        new EpochTable(
            components.genesis(),
            components.crypto().quorums(),
            components.storage(),
            components.custody(),
            components.epochSettings());
    members = new MemberPeers(epochs);
    Committee committee = epochs.current().membership().committee();
    reports = new Reports(self.toString(), committee, events);

    connection = new Connection(committee, components.self(), events, reports);
    peers = new PeerTable(connection);
    codec = new WireCodec(components.wireLimits());
    strangers = new Strangers(epochs.current().peers(), scheduling::nanoTime);
    outbound = new Outbound(components.transport(), codec, self, pendingRequests, strangers);
    rejections = new Rejections(scheduling::nanoTime);
    ends = new EndExchange(epochs, outbound::send, rejections::add, scheduling::nanoTime);
    members.follow(strangers::setMembers);
    epochs.onEnd(this::onEnd);
  }

  private void onEnd(EpochEnd end) {
    Committee next = end.next().committee();
    allowFramesOf(next);
    components.transport().onEpochEnd(end.encoded().toFrame());
    members.update();
    peers.setCommittee(next);
  }

  /** Accepts the frames that an ending block with this committee, and its epoch, need. */
  public void allowFramesOf(Committee next) {
    codec.allow(components.wireLimits(next));
  }

  /** Returns whether this node is a member of the replica's epoch. */
  public boolean isMember() {
    return epochs.current().custody().self() >= 0;
  }

  /**
   * Returns the other members of the latest known epoch, followed by those of the replica's epoch
   * with no stake. The new members may all lack what the former ones still have.
   */
  public Sources sources() {
    Committee committee = epochs.history().latest().committee();
    Map<PeerId, Long> stakes = new LinkedHashMap<>();
    committee.members().forEach(each -> stakes.put(each.key().toPeerId(), each.stake()));
    epochs.current().peers().forEach(former -> stakes.putIfAbsent(former, 0L));
    stakes.remove(components.self().toPeerId());
    return new Sources(stakes, committee.oneHonest());
  }

  /** Returns the topics that this node needs in the replica's epoch. */
  public Set<Topic> topics() {
    Custody custody = epochs.current().custody();
    return custody.isDispersed() && custody.storesPayloads()
        ? Set.of(Outbound.TOPIC, Outbound.KEEPERS)
        : Set.of(Outbound.TOPIC);
  }

  /**
   * Shows this node's epoch to a peer that may be a member of a later one, which then answers with
   * the ends. All members that this node knows may have left. Older releases ignore the message.
   */
  public void probe(PeerId peer) {
    if (strangers.include(peer) && !connection.isConnected()) {
      QuorumCertificate root = epochs.history().latest().rootCertificate();
      outbound.send(Recipients.only(peer), new Certificates(root, Optional.empty()));
    }
  }

  /** A new lane that ends with the node. */
  public Lane lane(String name) {
    Lane lane = scheduling.lane(name, onFailure);
    closers.add(lane::close);
    return lane;
  }

  /** Waits for something without which the node does not start. */
  public <T> T await(CompletionStage<T> stage, String otherwise) {
    try {
      return scheduling.await(stage.toCompletableFuture());
    } catch (CompletionException e) {
      throw new HotShotException(otherwise + ": " + e.getCause(), e);
    }
  }
}
