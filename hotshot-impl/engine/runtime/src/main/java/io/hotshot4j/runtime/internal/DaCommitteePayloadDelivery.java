package io.hotshot4j.runtime.internal;

import io.hotshot4j.api.app.DecidedBlock;
import io.hotshot4j.api.app.DispersedApplication;
import io.hotshot4j.api.storage.Durability;
import io.hotshot4j.api.storage.WriteBatch;
import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Payload;
import io.hotshot4j.api.types.View;
import io.hotshot4j.core.message.DaProposal;
import io.hotshot4j.runtime.internal.application.BlockExecutionStrategy;
import io.hotshot4j.runtime.internal.application.FinalBlock;
import io.hotshot4j.runtime.internal.application.HeaderFirstExecution;
import io.hotshot4j.runtime.internal.application.PayloadValidationPolicy;
import io.hotshot4j.runtime.internal.context.NodeContext;
import io.hotshot4j.runtime.internal.lane.CompletionStages;
import io.hotshot4j.runtime.internal.lane.Lane;
import io.hotshot4j.runtime.internal.loop.ComponentNotification;
import io.hotshot4j.runtime.internal.loop.ReplicaLoop;
import io.hotshot4j.runtime.internal.payload.PayloadAssignment;
import io.hotshot4j.runtime.internal.pool.TransactionPool;
import io.hotshot4j.runtime.internal.record.BlockLogReader;
import io.hotshot4j.runtime.internal.record.BlockRecord;
import io.hotshot4j.runtime.internal.retrieval.PayloadBackfill;
import io.hotshot4j.runtime.internal.retrieval.PayloadRetrieval;
import io.hotshot4j.runtime.internal.retrieval.StoredPayloadScanner;
import io.hotshot4j.runtime.internal.snapshot.SnapshotManager;
import io.hotshot4j.runtime.internal.verify.EpochContext;
import io.hotshot4j.runtime.internal.verify.PayloadCommitmentCheck;
import io.hotshot4j.transport.PeerId;
import java.io.UncheckedIOException;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;

/** Sends payloads to the DA committee and shares to the others, and retrieves missing payloads. */
record DaCommitteePayloadDelivery(
    NodeContext node,
    DispersedApplication application,
    BlockLogReader log,
    Lane applicationLane,
    ReplicaLoop loop,
    TransactionPool pool,
    SnapshotManager snapshots)
    implements PayloadRetrieval.Destination {

  /**
   * Creates the components that disperse, retrieve and apply payloads, for an application that has
   * applied the blocks up to this height. Called once.
   */
  AvailabilityModeComponents assemble(BlockHeight applied) {
    // Dispersal has its own serial executor, because copying the shares of a large block would
    // block the replica for too long.
    Lane lane = node.lane("disperse");
    BiConsumer<View, Payload> sender =
        (view, payload) -> {
          EpochContext current = node.epochs().current();
          lane.execute(() -> send(current, view, payload));
        };
    boolean retrieves = node.components().options().retrieval();
    PayloadRetrieval retrieval =
        new PayloadRetrieval(
            node.epochs(),
            log,
            node.net().outbound(),
            node.net().peers()::isPresent,
            assignment -> PayloadCommitmentCheck.of(application, assignment),
            node.scheduling(),
            this,
            retrieves ? this::askForMissing : _ -> {},
            node::fail);
    node.onClose(retrieval::close);

    // Calls the application's needsPayload once, with the genesis header, before any validation. An
    // application that misses this call can tell that a wrapper does not forward it.
    PayloadValidationPolicy needs =
        new PayloadValidationPolicy(application, node.epochs().history());
    needs.ask(node.components().genesis().block().header());
    BlockExecutionStrategy execution =
        new HeaderFirstExecution(
            application,
            needs,
            height -> request(retrieval, List.of(height), false),
            retrieval::wantUrgently,
            retrieves,
            pool.unseen()::isOnlySearched,
            retrieval::delivered,
            this::snapshot,
            applicationLane);
    if (retrieves && snapshots.keptHeight() == applied.value()) {
      request(retrieval, List.of(applied), false); // A snapshot lacks the payload of its block.
    }
    StoredPayloadScanner scanner = new StoredPayloadScanner(log, retrieval);
    return new AvailabilityModeComponents(
        execution,
        sender,
        retrieval,
        Optional.of(scanner),
        (guard, height) ->
            PayloadBackfill.open(
                node,
                guard,
                new PayloadBackfill.Dependencies(log, retrieval, scanner, height, this::afterSync)),
        retrieval::start);
  }

  private void afterSync(Runnable then) {
    var nothing = new WriteBatch(Optional.empty(), List.of(), List.of());
    loop.execute(() ->
        CompletionStages.then(
            node.components().storage().append(nothing, Durability.SYNCED),
            loop,
            (_, failure) -> {
              if (failure != null) {
                node.fail(failure);
              } else {
                then.run();
              }
            }));
  }

  /**
   * Notifies the snapshot manager of an applied block, if snapshots are enabled and the epoch has
   * protocol version 3 or later. It does not wait for the snapshot, which may itself wait for later
   * blocks and payloads.
   */
  private void snapshot(FinalBlock applied, BlockHeight decided) {
    Block block = applied.block();
    if (snapshots.isScheduled() && node.epochs().history().at(block.height()).hasSettlementTree()) {
      snapshots.onApplied(new DecidedBlock(block, Payload.EMPTY, applied.proof()), decided);
    }
  }

  private void send(EpochContext epoch, View view, Payload payload) {
    PayloadAssignment assignment = epoch.assignment();
    List<PeerId> members = epoch.peers();
    node.net().outbound().sendToKeepers(new DaProposal(view, payload.encoded()));
    for (int member : assignment.shareHolders()) {
      node.net().outbound().send(members.get(member), assignment.share(view, payload, member));
    }
    assignment.sent(payload);
  }

  @Override
  public void store(BlockRecord retrieved, Runnable then) {
    Optional<BlockRecord> without =
        stored(retrieved.block()).filter(stored -> !stored.hasPayload());
    if (without.isPresent() && (retrieved.hasPayload() || retrieved.share().isPresent())) {
      loop.post(
          new ComponentNotification.PayloadRetrieved(
              retrieved.withJustify(without.get().justify()), then));
    } else {
      then.run();
    }
  }

  @Override
  public void onPruned(BlockHeight height) {
    pool.onUnretrievable(height);
  }

  @Override
  public void onUnsupplied(BlockHeight height) {
    pool.unseen().onUnsupplied(height);
  }

  @Override
  public void apply(Block block, Payload payload) {
    loop.post(new ComponentNotification.PayloadStored(block, payload));
  }

  /**
   * Reads a block's record from the log. An unreadable block is returned without its payload, so
   * that it is stored again.
   */
  private Optional<BlockRecord> stored(Block block) {
    try {
      return log.block(block.commitment());
    } catch (UncheckedIOException e) {
      node.reporter().unreadableBlock(e);
      return Optional.of(new BlockRecord(block, Optional.empty(), Bytes.EMPTY));
    }
  }

  private void askForMissing(PayloadRetrieval retrieval) {
    applicationLane.execute(() -> {
      List<BlockHeight> heights = application.missingPayloads(PayloadRetrieval.MAX_WAITING);
      // Requests the missing payloads. Asks the application for further heights afterwards only
      // if the log still has the highest of these blocks: if all are pruned, it would return
      // the same heights again.
      request(
          retrieval,
          heights,
          heights.size() >= PayloadRetrieval.MAX_WAITING && log.keeps(Collections.max(heights)));
      pool.unseen().onMissingRequested();
    });
  }

  private void request(PayloadRetrieval retrieval, List<BlockHeight> heights, boolean more) {
    heights.forEach(pool.unseen()::onRequested);
    retrieval.want(heights, more);
  }
}
