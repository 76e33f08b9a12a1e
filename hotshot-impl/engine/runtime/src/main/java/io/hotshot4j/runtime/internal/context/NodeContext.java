package io.hotshot4j.runtime.internal.context;

import io.hotshot4j.api.DivergenceException;
import io.hotshot4j.api.HotShotException;
import io.hotshot4j.api.types.Committee;
import io.hotshot4j.api.types.EpochEnd;
import io.hotshot4j.api.types.QuorumCertificate;
import io.hotshot4j.core.message.Certificates;
import io.hotshot4j.core.message.Message;
import io.hotshot4j.core.message.Vote;
import io.hotshot4j.runtime.internal.epoch.EpochTable;
import io.hotshot4j.runtime.internal.event.EventStream;
import io.hotshot4j.runtime.internal.event.StepTimer;
import io.hotshot4j.runtime.internal.lane.Lane;
import io.hotshot4j.runtime.internal.lane.Scheduling;
import io.hotshot4j.runtime.internal.net.OutboundSender;
import io.hotshot4j.runtime.internal.payload.PayloadAssignment;
import io.hotshot4j.runtime.internal.record.ParentLeafLookup;
import io.hotshot4j.runtime.internal.snapshot.SourcePeers;
import io.hotshot4j.support.internal.text.FailureText;
import io.hotshot4j.support.internal.thread.Workers;
import io.hotshot4j.transport.PeerId;
import io.hotshot4j.transport.Topic;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;

/** The objects that all parts of one node share. Created before the storage is read. Any thread. */
public record NodeContext(
    NodeComponents components,
    Scheduling scheduling,
    Lifecycle lifecycle,
    EventStream events,
    NodeEventReporter reporter,
    EpochTable epochs,
    NetworkComponents net,
    StepTimer steps,
    ParentLeafLookup parents,
    StartFacts start,
    LeavingMembers leavers) {

  /**
   * Creates the context and takes ownership of the storage and the transport. The lifecycle closes
   * them even if this method fails.
   */
  public static NodeContext open(
      NodeComponents components, Scheduling scheduling, Lifecycle lifecycle, StepTimer steps) {
    EventStream events = new EventStream(scheduling);
    lifecycle.closers().add(events::close);
    lifecycle.closers().add(components.storage()::close);
    lifecycle.closers().add(components.transport()::close);
    components.check();
    EpochTable epochs =
        new EpochTable(
            components.genesis(),
            components.crypto().quorums(),
            components.storage(),
            components.assignment(),
            components.epochSettings());
    Committee committee = epochs.current().membership().committee();
    NodeEventReporter reporter =
        new NodeEventReporter(
            components.self().toPeerId().toString(), committee, events, scheduling::nanoTime);
    QuorumConnectivity connectivity =
        new QuorumConnectivity(
            committee, components.self(), events, reporter, scheduling::nanoTime);
    NetworkComponents net = NetworkComponents.of(components, epochs, connectivity, scheduling);
    var node =
        new NodeContext(
            components,
            scheduling,
            lifecycle,
            events,
            reporter,
            epochs,
            net,
            steps,
            new ParentLeafLookup(components.storage(), components.genesis()),
            new StartFacts(),
            new LeavingMembers(components.transport()::onFormerMembers, scheduling::wallMillis));
    epochs.onEnd(node::onEnd);
    return node;
  }

  private void onEnd(EpochEnd end) {
    Committee next = end.next().committee();
    int maxBlockBytes = epochs.history().latest().limits().maxBlockBytes();
    allowFramesOf(next, maxBlockBytes);
    frameLengthProblem(next, maxBlockBytes)
        .ifPresent(why ->
            reporter.warn("this node may miss blocks of epoch " + end.epoch().next() + ": " + why));
    leavers.onEnd(
        epochs.history().membership(end.epoch()).orElseThrow().committee(),
        next,
        end.block().height().value(),
        end.block().header().timestampMillis());
    components.transport().onEpochEnd(end.encoded().toFrame());
    net.members().update();
    net.peers().setCommittee(next);
  }

  public long nanoTime() {
    return scheduling.nanoTime();
  }

  /** Closes a component when the node ends, before those that were added earlier. */
  public void onClose(Runnable closer) {
    lifecycle.closers().add(closer);
  }

  /** Stops the node because continuing would be unsafe. Nothing is sent from here on. */
  public void fail(Throwable cause) {
    if (lifecycle.fail(cause)) {
      halt();
      reporter.failed(cause);
      lifecycle.failure().completeExceptionally(cause);
      scheduling.detach("close", this::tearDown);
    }
  }

  /** Closes all components, waits for that, and reports the end. */
  public void tearDown() {
    halt();
    lifecycle.closers().closeAll();
    lifecycle.end();
  }

  private void halt() {
    net.outbound().close();
    lifecycle.halted().complete(null);
  }

  /**
   * Raises the size limits of the codec, the queues and the transport for a next committee and its
   * blocks, so that the block that names it and the messages of its epoch are accepted.
   */
  public void allowFramesOf(Committee next, int maxBlockBytes) {
    components.transport().onBlockLimit(maxBlockBytes);
    if (net.codec().allow(components.wireLimits(next).allowingBlocksOf(maxBlockBytes))) {
      net.members().tellListeners();
    }
  }

  /**
   * Returns why the transport or its server cannot carry the frames of a next committee with blocks
   * of this size, and what to do. Call {@link #allowFramesOf} first. The answer may change at any
   * time.
   */
  public Optional<String> frameProblem(Committee next, int maxBlockBytes) {
    boolean isRaised = maxBlockBytes > components.genesis().maxBlockBytes();
    return frameLengthProblem(next, maxBlockBytes)
        .or(() ->
            isRaised ? components.transport().blockLimitProblem(maxBlockBytes) : Optional.empty());
  }

  private Optional<String> frameLengthProblem(Committee next, int maxBlockBytes) {
    int needed = components.wireLimits(next).allowingBlocksOf(maxBlockBytes).frameBytes();
    int carried = components.transport().maxFrameLength();
    return carried >= needed
        ? Optional.empty()
        : Optional.of(
            ("its transport does not carry frames of %d bytes, only of %d; restart the node with a"
                    + " transport that does")
                .formatted(needed, carried));
  }

  /** Returns whether this node is a member of the replica's epoch. */
  public boolean isMember() {
    return epochs.current().assignment().self() >= 0;
  }

  /**
   * Returns the peers to fetch data from: the other members of the latest known epoch, followed by
   * the remaining members of the replica's epoch, whose stake is counted as 0. The latter are
   * included because all new members may lack data that the former ones still have.
   */
  public SourcePeers sources() {
    Committee committee = epochs.history().latest().committee();
    Map<PeerId, Long> stakes = new LinkedHashMap<>();
    committee.members().forEach(each -> stakes.put(each.key().toPeerId(), each.stake()));
    epochs.current().peers().forEach(former -> stakes.putIfAbsent(former, 0L));
    stakes.remove(components.self().toPeerId());
    return new SourcePeers(stakes, committee.oneHonest());
  }

  /** Returns the {@link #sources} and all other connected peers, whose stake is counted as 0. */
  public SourcePeers allSources() {
    SourcePeers members = sources();
    Map<PeerId, Long> stakes = new LinkedHashMap<>(members.stakes());
    net.peers().present().forEach(peer -> stakes.putIfAbsent(peer, 0L));
    return new SourcePeers(stakes, members.oneHonest());
  }

  /** Returns the topics that this node needs in the replica's epoch. */
  public Set<Topic> topics() {
    PayloadAssignment assignment = epochs.current().assignment();
    return assignment.isDispersed() && assignment.storesPayloads()
        ? Set.of(OutboundSender.TOPIC, OutboundSender.KEEPERS)
        : Set.of(OutboundSender.TOPIC);
  }

  /**
   * Sends the certificate from which the latest known epoch starts to a non-member, if no quorum is
   * reachable. All members that this node knows may have left; if the peer is a member of a later
   * epoch, it answers with the proofs of the epoch changes that this node has missed. Peers that do
   * not support this ignore the message.
   */
  public void probe(PeerId peer) {
    if (net.nonMembers().appliesTo(peer) && !net.connection().isConnected()) {
      QuorumCertificate root = epochs.history().latest().rootCertificate();
      net.outbound().send(peer, new Certificates(root, Optional.empty()));
    }
  }

  /** Counts a message if it is the vote of the member that has sent it. */
  public void countVote(PeerId from, Message message) {
    if (message instanceof Vote vote) {
      Committee committee = epochs.current().membership().committee();
      int signer = vote.signer();
      if (signer >= 0
          && signer < committee.size()
          && committee.member(signer).key().toPeerId().equals(from)) {
        steps.onVote(committee.member(signer).key(), vote.view());
      }
    }
  }

  /** Starts a lane (a serial executor) that is closed when the node ends. */
  public Lane lane(String name) {
    Lane lane = scheduling.lane(name, this::fail);
    onClose(lane::close);
    return lane;
  }

  /** Starts a pool of this many threads, which is closed when the node ends. */
  public Workers workers(String name, int threads) {
    List<Lane> lanes = new ArrayList<>();
    AtomicBoolean isClosed = new AtomicBoolean();
    try {
      while (lanes.size() < threads) {
        lanes.add(scheduling.lane(name, this::fail));
      }
    } finally {
      onClose(() -> {
        isClosed.set(true);
        lanes.forEach(Lane::close);
      });
    }
    return Workers.of(lanes.stream().<Executor>map(lane -> lane::execute).toList(), isClosed::get);
  }

  /** Logs a step, and during the start also tells the host that the node waits for it. */
  public void announce(String step) {
    reporter.info(step);
    lifecycle.waitFor(step);
  }

  /** Waits for a step of the start. Throws if the step fails, or the node does meanwhile. */
  public <T> T await(CompletionStage<T> stage, String otherwise) {
    try {
      CompletableFuture<T> step = stage.toCompletableFuture();
      scheduling.await(CompletableFuture.anyOf(step, lifecycle.failure()));
      return step.join();
    } catch (CompletionException e) {
      if (e.getCause() instanceof DivergenceException divergence) {
        throw divergence;
      }
      throw new HotShotException(otherwise + ": " + FailureText.describe(e.getCause()), e);
    }
  }
}
