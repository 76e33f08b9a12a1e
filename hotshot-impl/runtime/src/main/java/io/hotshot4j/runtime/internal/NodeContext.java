package io.hotshot4j.runtime.internal;

import io.hotshot4j.api.HotShotException;
import io.hotshot4j.api.types.Committee;
import io.hotshot4j.runtime.internal.event.EventStream;
import io.hotshot4j.runtime.internal.lane.Lane;
import io.hotshot4j.runtime.internal.lane.Scheduling;
import io.hotshot4j.runtime.internal.net.Outbound;
import io.hotshot4j.runtime.internal.net.Strangers;
import io.hotshot4j.runtime.internal.verify.PendingRequests;
import io.hotshot4j.runtime.internal.verify.Rejections;
import io.hotshot4j.runtime.internal.wire.WireCodec;
import io.hotshot4j.transport.PeerId;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;

/** What all parts of one node share. Needs nothing from the storage. Any thread. */
final class NodeContext {
  final NodeComponents components;
  final Scheduling scheduling;
  final Closers closers;

  /** Stops the node. */
  final Consumer<Throwable> onFailure;

  final EventStream events;
  final Reports reports;
  final Connection connection;
  final PeerTable peers;
  final WireCodec codec;
  final PendingRequests pendingRequests = new PendingRequests();
  final Strangers strangers;
  final Outbound outbound;
  final Rejections rejections;

  /** Takes over storage and transport: they are in {@code closers} even if this fails. */
  NodeContext(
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
    Committee committee = components.genesis().committee();
    reports = new Reports(self.toString(), committee, events);

    connection = new Connection(committee, components.self(), events, reports);
    peers = new PeerTable(connection);
    codec = new WireCodec(components.wireLimits());
    strangers = new Strangers(components.memberPeers(), scheduling::nanoTime);
    outbound = new Outbound(components.transport(), codec, self, pendingRequests, strangers);
    rejections = new Rejections(scheduling::nanoTime);
  }

  /** A new lane that ends with the node. */
  Lane lane(String name) {
    Lane lane = scheduling.lane(name, onFailure);
    closers.add(lane::close);
    return lane;
  }

  /** Waits for something without which the node does not start. */
  <T> T await(CompletionStage<T> stage, String otherwise) {
    try {
      return scheduling.await(stage.toCompletableFuture());
    } catch (CompletionException e) {
      throw new HotShotException(otherwise + ": " + e.getCause(), e);
    }
  }
}
