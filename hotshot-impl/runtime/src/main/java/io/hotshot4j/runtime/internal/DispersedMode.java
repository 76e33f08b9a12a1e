package io.hotshot4j.runtime.internal;

import io.hotshot4j.api.app.DispersedApplication;
import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.Payload;
import io.hotshot4j.api.types.View;
import io.hotshot4j.core.Recipients;
import io.hotshot4j.core.message.DaProposal;
import io.hotshot4j.runtime.internal.apply.Execution;
import io.hotshot4j.runtime.internal.apply.HeadersFirst;
import io.hotshot4j.runtime.internal.context.NodeContext;
import io.hotshot4j.runtime.internal.custody.Custody;
import io.hotshot4j.runtime.internal.disperse.Inventory;
import io.hotshot4j.runtime.internal.disperse.Retrieval;
import io.hotshot4j.runtime.internal.lane.Lane;
import io.hotshot4j.runtime.internal.record.BlockLog;
import io.hotshot4j.runtime.internal.record.BlockRecord;
import io.hotshot4j.runtime.internal.verify.CommitmentCheck;
import io.hotshot4j.runtime.internal.verify.EpochParts;
import io.hotshot4j.transport.PeerId;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;

/** A committee keeps payloads and the others keep shares: sends both, retrieves what is missing. */
final class DispersedMode implements Retrieval.Destination {
  /** Where a payload goes that comes after its block was decided, in this order. */
  interface LatePayloads {
    /** Into the log. Any thread. */
    void store(BlockRecord whole, Runnable then);

    /** To the application. On its lane. */
    void apply(Block block, Payload payload);

    /** Returns whether only the pool needs a payload, and not the application. */
    boolean isOnlySearched(BlockHeight height);

    /** Out of the pool, once the application has it. On its lane. */
    void onRetrieved(Block block, Payload payload);
  }

  private final NodeContext node;

  private final DispersedApplication application;
  private final BlockLog log;
  private final Lane applicationLane;
  private final LatePayloads late;

  DispersedMode(NodeContext node, BlockLog log, Lane applicationLane, LatePayloads late) {
    this.node = node;

    this.application = (DispersedApplication) node.components.application();
    this.log = log;
    this.applicationLane = applicationLane;
    this.late = late;
  }

  /** Makes the parts; called once. */
  AvailabilityMode assemble() {
    // Copying the shares of a large block takes longer than the replica should wait.
    Lane lane = node.lane("disperse");
    BiConsumer<View, Payload> sender =
        (view, payload) -> {
          EpochParts current = node.epochs.current();
          lane.execute(() -> send(current, view, payload));
        };
    boolean retrieves = node.components.options().retrieval();
    Retrieval retrieval =
        new Retrieval(
            node.epochs,
            log,
            node.outbound,
            node.peers::isPresent,
            custody -> CommitmentCheck.of(application, node.components.genesis(), custody),
            node.scheduling,
            this,
            retrieves ? this::askForMissing : unused -> {},
            node.onFailure);
    node.closers.add(retrieval::close);
    node.inventory = Optional.of(new Inventory(log, retrieval));
    BiConsumer<Block, Payload> applied =
        (block, payload) -> {
          retrieval.delivered(block.height()); // First, as the pool may ask for it again.
          late.onRetrieved(block, payload);
        };
    Execution execution =
        new HeadersFirst(
            application,
            retrieval::want,
            retrieves,
            late::isOnlySearched,
            applied,
            applicationLane);
    return new AvailabilityMode(execution, sender, retrieval, retrieval::start);
  }

  private void send(EpochParts epoch, View view, Payload payload) {
    Custody custody = epoch.custody();
    List<PeerId> members = epoch.peers();
    node.outbound.sendToKeepers(new DaProposal(view, payload.encoded()));
    for (int member : custody.shareHolders()) {
      node.outbound.send(
          Recipients.only(members.get(member)), custody.share(view, payload, member));
    }
    custody.sent(payload);
  }

  @Override
  public void store(Block block, Payload payload, Runnable then) {
    Optional<BlockRecord> without = stored(block).filter(stored -> !stored.hasPayload());
    if (without.isPresent() && !payload.encoded().isEmpty()) {
      late.store(new BlockRecord(block, without.get().justify(), payload.encoded()), then);
    } else {
      then.run();
    }
  }

  @Override
  public void apply(Block block, Payload payload) {
    applicationLane.execute(() -> late.apply(block, payload));
  }

  /** A block that cannot be read is left as it is, and its payload is applied all the same. */
  private Optional<BlockRecord> stored(Block block) {
    try {
      return log.block(block.commitment());
    } catch (UncheckedIOException e) {
      node.reports.trouble("cannot read a stored block: " + e.getMessage());
      return Optional.empty();
    }
  }

  private void askForMissing(Retrieval retrieval) {
    applicationLane.execute(
        () -> {
          List<BlockHeight> heights = application.missingPayloads(Retrieval.MAX_WAITING);
          retrieval.want(heights, heights.size() >= Retrieval.MAX_WAITING);
        });
  }
}
