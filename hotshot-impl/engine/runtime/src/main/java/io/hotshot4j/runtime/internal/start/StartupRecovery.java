package io.hotshot4j.runtime.internal.start;

import io.hotshot4j.api.ForkException;
import io.hotshot4j.api.HotShotException;
import io.hotshot4j.api.app.DurableState;
import io.hotshot4j.api.storage.ConsensusStorage;
import io.hotshot4j.api.storage.Durability;
import io.hotshot4j.api.storage.RecoveredState;
import io.hotshot4j.api.storage.WriteBatch;
import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.CommitProof;
import io.hotshot4j.api.types.Committee;
import io.hotshot4j.api.types.DecodeException;
import io.hotshot4j.api.types.Epoch;
import io.hotshot4j.api.types.EpochEnd;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Membership;
import io.hotshot4j.api.types.QuorumCertificate;
import io.hotshot4j.api.types.View;
import io.hotshot4j.core.Recovered;
import io.hotshot4j.core.safety.SafetyGuard;
import io.hotshot4j.core.safety.SafetyRecord;
import io.hotshot4j.runtime.internal.context.NodeComponents;
import io.hotshot4j.runtime.internal.context.NodeContext;
import io.hotshot4j.runtime.internal.context.ViewsAbandonedByRecovery;
import io.hotshot4j.runtime.internal.epoch.EpochTable;
import io.hotshot4j.runtime.internal.record.BlockLogReader;
import io.hotshot4j.runtime.internal.record.BlockRecord;
import io.hotshot4j.runtime.internal.record.StartInstructions;
import io.hotshot4j.runtime.internal.record.StoredSafety;
import io.hotshot4j.support.internal.chain.NoSkipAheadStorage;
import io.hotshot4j.support.internal.text.FailureText;
import io.hotshot4j.support.internal.text.SettingName;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Finds out from the storage where a node resumes and whether it may sign. */
public final class StartupRecovery {
  private final NodeContext node;
  private final NodeComponents components;
  private final Genesis genesis;
  private final ConsensusStorage storage;
  private final ApplicationStartup startup;
  private final SafetyRecordDoubt doubt;

  /** What the storage holds now about this node's signatures. */
  private Optional<StoredSafety> current = Optional.empty();

  /**
   * The state from which a node resumes.
   *
   * @param guard has the safety record, and has entered the epoch of the decided chain
   * @param stored the stored chain, of which the replica takes what belongs to that epoch
   * @param log the decided chain
   */
  public record Resume(SafetyGuard guard, Recovered stored, BlockLogReader log) {}

  public StartupRecovery(NodeContext node, ApplicationStartup startup) {
    this.node = node;
    this.components = node.components();
    this.genesis = components.genesis();
    this.storage = components.storage();
    this.startup = startup;
    this.doubt = new SafetyRecordDoubt(components);
  }

  /**
   * Opens the storage.
   *
   * @throws HotShotException if the node must not start on it
   */
  public Resume resume() {
    try {
      RecoveredState state = storage.recover();
      state.notes().forEach(node.reporter()::warn);
      Optional<EpochEnd> conflicting = node.epochs().load();
      if (conflicting.isPresent()) {
        throw SecondBootstrapDetector.secondChain(conflicting.get());
      }
      BlockHeight last = state.lastDecided().orElse(BlockHeight.GENESIS);
      current = found(state);
      node.start().set(current.orElse(StoredSafety.EMPTY), hasNewKey());
      if (node.start().forcesRejoin()) {
        BlockLogReader log = new BlockLogReader(storage, genesis.block());
        log.readable(last)
            .ifPresent(stored ->
                new EpochEndRecovery(node.epochs(), log).addUpTo(stored.record().block()));
      }
      enter(node.epochs().history().at(last.next()).epoch());
      Optional<DurableState> database = startup.databaseAbove(last);
      // The genesis hash stands in for the commitment of an application that reports none.
      startup.setMarker(height ->
          doubt.explanation(
              mark(state, database.orElse(new DurableState(height, genesis.hash())))));
      if (database.isPresent()) {
        StoredSafety marked = mark(state, database.get());
        // An unreadable snapshot may be that of an interrupted restore, which is then repeated.
        if (!startup.snapshots().isUnreadable()) {
          return resumeAtDatabase(state, last, database.get(), marked);
        }
      }
      if (isBehindOwnDatabase(last)) {
        mark(state, new DurableState(components.databaseHeight(), genesis.hash()));
      }
      requireBootstrapAllowed(state);
      Optional<ForcedRejoin> forced =
          node.start().forcesRejoin()
              ? Optional.of(new ForcedRejoin(components, node.epochs().current().membership()))
              : Optional.empty();
      StoredSafety safety = safety(state);
      if (forced.isPresent()) {
        forced = forced.filter(_ -> isStillInStoredEpoch());
        if (forced.isEmpty()) {
          safety = store(safety, StartInstructions.NONE);
        }
      } else if (couldBootstrapAlone(safety) && startup.listener().inquire()) {
        safety = store(Optional.empty(), true);
      }
      BlockHeight begun = begun(state, safety).orElse(last); // May mark the storage.
      if (database.isPresent()
          && database.get().height().isAfter(begun)
          && !(storage instanceof NoSkipAheadStorage)) {
        return resumeAtDatabase(state, begun, database.get(), current.orElseThrow());
      }
      return resume(state, begun, current.orElseThrow(), forced);
    } catch (IOException e) {
      throw new HotShotException("The storage cannot be used: " + e.getMessage(), e);
    } catch (UncheckedIOException | DecodeException e) {
      throw new HotShotException(
          "The storage contains data that this version cannot read: " + FailureText.message(e), e);
    }
  }

  /**
   * Marks the storage, which is behind a database and may have been rolled back. Otherwise a later
   * start, with a longer log or an older database, would find nothing wrong and trust the record.
   */
  private StoredSafety mark(RecoveredState state, DurableState database) {
    boolean hasBlocks = state.lastDecided().isPresent() || !state.undecided().isEmpty();
    StoredSafety found =
        current.orElse(new StoredSafety(genesis.hash(), components.self(), Optional.empty()));
    StoredSafety marked = doubt.marked(found, hasBlocks, database);
    // Drops a statement about another database. A mark hides a lower database, which may be the
    // only sign of a rollback after the statement.
    StartInstructions given = found.instructions();
    return store(marked, given.withIntactStorage(given.intactStorage().filter(database::equals)));
  }

  /**
   * Returns whether a database that the application keeps shows that the safety record may have
   * been rolled back. It shows nothing while the log is below the signing floor, because the member
   * has then rejoined with that database and is still catching up.
   */
  private boolean isBehindOwnDatabase(BlockHeight last) {
    Optional<SafetyRecord> record = current.flatMap(StoredSafety::record);
    if (record.isEmpty() || !components.databaseHeight().isAfter(last)) {
      return false;
    }
    View reached =
        last.equals(BlockHeight.GENESIS)
            ? View.GENESIS
            : new BlockLogReader(storage, genesis.block())
                .readable(last)
                .map(stored -> stored.record().block().view())
                .orElse(record.get().floor());
    return !record.get().floor().isAfter(reached)
        && !startup.mayBeRestoredUpTo(components.databaseHeight(), last);
  }

  /** Returns whether the key can have signed nothing that is lost. */
  private boolean hasNewKey() {
    boolean isFirstJvm =
        components.crypto().signer().isFromThisJvm() || components.transport().staysInJvm();
    return (isDeclaredNew() || storage.hasNewKey(isFirstJvm))
        && current.filter(StoredSafety::lost).isEmpty();
  }

  private boolean isDeclaredNew() {
    return current.filter(it -> it.instructions().declaresNewKey()).isPresent();
  }

  /**
   * Throws if this member could bootstrap a network on a genesis that is only fit for an existing
   * one, and no peer proves that the network exists. Nothing is stored yet, so the next start can
   * have a corrected genesis.
   */
  private void requireBootstrapAllowed(RecoveredState state) {
    boolean couldBootstrap =
        hasNewKey()
            && isFounder()
            && current.flatMap(StoredSafety::record).isEmpty()
            && state.lastDecided().isEmpty()
            && node.epochs().latest().equals(Epoch.FIRST);
    Optional<String> objection =
        couldBootstrap ? components.bootstrapObjection().get() : Optional.empty();
    if (objection.isEmpty()) {
      return;
    }
    // Says it at once, because the inquiry may wait for peers that are not started yet.
    node.reporter()
        .warn("bootstraps no network, and joins only one that exists, because " + objection.get());
    if (!startup.listener().inquire() && node.epochs().latest().equals(Epoch.FIRST)) {
      throw new HotShotException(
          "Cannot bootstrap a network, because "
              + objection.get()
              + ". Remove \"hash\" from an edited file, give the new genesis to all nodes and any CDN server, and restart them."
              + " If the network exists already, leave the genesis as it is, and start this node"
              + " when it can reach another member");
    }
    Committee founders = genesis.committee();
    if (founders.isInEveryQuorum(founders.indexOf(components.self()).orElseThrow())) {
      // No certificate can lack this member's signature, so the key is not new.
      node.start().set(store(Optional.empty(), true), false);
    }
  }

  /** Continues the stored chain up to the application's database, which is ahead of it. */
  private Resume resumeAtDatabase(
      RecoveredState state, BlockHeight last, DurableState database, StoredSafety marked) {
    BlockHeight reached;
    try {
      reached = startup.beginAtDatabase(database, last);
    } catch (ForkException e) {
      node.reporter().warn("cannot start. " + doubt.explanation(marked)); // Its message is fixed.
      throw e;
    } catch (HotShotException e) {
      throw doubt.explained(e, marked);
    }
    return resume(state, reached, marked, Optional.empty());
  }

  /** Clears the mark of a storage where the rules allow that, and otherwise warns of it. */
  private void settleDoubt(StoredSafety stored, boolean hasChain) {
    if (doubt.confirmed(stored).isPresent()) {
      store(doubt.confirmed(stored), false);
      node.reporter().info("keeps its safety record, because the storage is stated to be intact");
    } else if (stored.recordEvenInDoubt().isPresent()) {
      node.reporter().warn("does not trust its safety record. " + doubt.explanation(stored));
    } else if (hasChain) {
      // A node with a chain bootstraps no network, and its key can now be declared new.
      store(Optional.empty(), false);
    }
  }

  /**
   * Asks the peers for later epochs, and returns whether the stored chain's epoch is still the
   * latest; warns if not. Forcing a rejoin in an epoch that has ended would continue that epoch as
   * a second chain.
   */
  private boolean isStillInStoredEpoch() {
    startup.listener().inquire();
    Epoch stored = node.epochs().current().epoch();
    if (!node.epochs().latest().equals(stored)) {
      node.reporter()
          .warn(
              ("does not force a rejoin: its stored chain is in epoch %s, but the network"
                      + " has reached epoch %s. It catches up and rejoins through the reports of the"
                      + " members")
                  .formatted(stored, node.epochs().latest()));
    }
    return node.epochs().latest().equals(stored);
  }

  /**
   * Returns whether this node has never had a safety record, knows only the first epoch, and is a
   * quorum by itself, so that it should first ask its peers whether the network exists. This
   * includes a node whose key may have run, which would not bootstrap but needs the members' keys
   * to ask for a snapshot.
   */
  private boolean couldBootstrapAlone(StoredSafety safety) {
    return safety.record().isEmpty()
        && !safety.lost()
        && node.epochs().latest().equals(Epoch.FIRST)
        && SecondBootstrapDetector.decidesAlone(components, node.epochs().current().membership());
  }

  /**
   * Starts the chain at a snapshot if applicable, and returns its height. A node that has no blocks
   * and has never signed may start from a snapshot instead of the genesis. A node that stopped
   * while installing a snapshot completes the installation.
   */
  private Optional<BlockHeight> begun(RecoveredState state, StoredSafety safety) {
    boolean isNew = safety.record().isEmpty() && state.lastDecided().isEmpty();
    BlockHeight last = state.lastDecided().orElse(BlockHeight.GENESIS);
    return isNew || startup.wasSwitchingToSnapshot(last)
        ? startup.begin(last, true)
        : Optional.empty();
  }

  /** Resumes at the height at which the log now ends, which may be above that in {@code state}. */
  private Resume resume(
      RecoveredState state, BlockHeight height, StoredSafety found, Optional<ForcedRejoin> forced) {
    Block decided = genesis.block();
    Optional<CommitProof> proof = Optional.empty();
    BlockLogReader log = new BlockLogReader(storage, decided);
    if (height.isAfter(BlockHeight.GENESIS)) {
      BlockLogReader.Decided last;
      try {
        last = read(log, height);
        log = new BlockLogReader(storage, last.record().block());
      } catch (UncheckedIOException e) {
        last = startup.lastBlock().repair(log, height, e);
        log = new BlockLogReader(storage, last);
      }
      decided = last.record().block();
      proof = Optional.of(last.proof());
    }
    new EpochEndRecovery(node.epochs(), log).addUpTo(decided);
    enter(EpochTable.after(decided));
    requireCheckpoint(log);
    Membership membership = node.epochs().current().membership();
    List<QuorumCertificate> certificates = new ArrayList<>();
    proof.flatMap(CommitProof::quorumCertificate).ifPresent(certificates::add);
    proof = proof.filter(last -> last.childQc().epoch().equals(membership.epoch()));
    List<Recovered.Undecided> undecided = new ArrayList<>();
    for (BlockRecord stored : readable(state.undecided())) {
      if (stored.justify().isPresent()
          && stored.block().view().isAfter(decided.view())
          && stored.block().leaf().epoch().equals(membership.epoch())) {
        boolean complete = stored.hasPayload() || stored.share().isPresent();
        undecided.add(new Recovered.Undecided(stored.block(), stored.justify().get(), complete));
        certificates.add(stored.justify().get());
      }
    }
    if (doubt.confirmed(found).isPresent()) {
      // Uses the statement up, so that only the mark remains if the log refutes it below.
      store(found, found.instructions().withIntactStorage(Optional.empty()));
    }
    StoredSafety safety =
        doubt.confirmed(found).isPresent()
            ? new StoredSafety(genesis.hash(), components.self(), doubt.confirmed(found))
            : found;
    if (forced.isPresent()) {
      long now = node.scheduling().wallMillis();
      List<QuorumCertificate> ofEpoch =
          certificates.stream().filter(qc -> qc.epoch().equals(membership.epoch())).toList();
      safety = store(Optional.of(forced.get().record(log, proof, undecided, ofEpoch, now)), false);
      node.reporter()
          .warn(
              "was forced to rejoin and moves the network past view "
                  + safety.record().orElseThrow().floor());
    }
    SafetyGuard guard = guard(safety);
    checkRollback(guard, certificates);
    guard.enter(membership, node.epochs()::endView);
    checkRollback(guard, certificates);
    proof
        .flatMap(CommitProof::commitCertificate)
        .ifPresent(commits -> rollback(guard, commits.epoch()).ifPresent(it -> it.check(commits)));
    if (found.doubt().isPresent()) {
      // Follows the checks for a rollback, so that a refuted statement clears nothing.
      settleDoubt(found, decided.height().isAfter(BlockHeight.GENESIS));
    }
    SafetyRecord record = guard.record();
    Optional<ViewsAbandonedByRecovery> lost =
        ViewsAbandonedByRecovery.of(record, decided, node.start().recovery());
    return new Resume(
        guard,
        new Recovered(
            record,
            decided,
            proof
                .filter(last -> !ForcedRejoin.abandonsChild(components, membership, record, last))
                .filter(last -> lost.stream().noneMatch(it -> it.contain(last.childQc().view()))),
            undecided,
            Optional.empty()),
        log);
  }

  private void enter(Epoch epoch) {
    node.epochs().enter(epoch);
    node.net().members().update();
    node.reporter().setCommittee(node.epochs().current().membership().committee());
  }

  private void requireCheckpoint(BlockLogReader log) {
    components
        .epochSettings()
        .checkpoint()
        .ifPresent(checkpoint -> {
          checkpoint.require(genesis.block());
          log.readable(checkpoint.height())
              .ifPresent(stored -> checkpoint.require(stored.record().block()));
        });
  }

  /**
   * Creates the safety guard for the stored state. A node that is not a genesis member stores no
   * record until it needs one, so that it can still start from a snapshot. If its host declares
   * that it has never signed, it gets the initial record.
   */
  private SafetyGuard guard(StoredSafety safety) {
    QuorumCertificate first = genesis.quorumCertificate();
    if (safety.lost() || !hasNewKey() && safety.record().isEmpty()) {
      return SafetyGuard.withoutRecord(SafetyRecord.lost(first));
    }
    boolean neverSigned = !isFounder() && isDeclaredNew();
    SafetyRecord record = safety.record().orElse(SafetyRecord.initial(first));
    return safety.record().isPresent() || neverSigned
        ? new SafetyGuard(record)
        : SafetyGuard.withoutRecord(record);
  }

  private boolean isFounder() {
    return genesis.committee().indexOf(components.self()).isPresent();
  }

  /**
   * Throws if a stored certificate of the safety record's epoch has a vote of this member that is
   * newer than the record, which shows that the record was rolled back.
   */
  private void checkRollback(SafetyGuard guard, List<QuorumCertificate> certificates) {
    for (QuorumCertificate qc : certificates) {
      rollback(guard, qc.epoch()).ifPresent(it -> it.check(qc));
    }
  }

  private Optional<SafetyRollbackDetector> rollback(SafetyGuard guard, Epoch epoch) {
    int self = guard.maySignIn(epoch) ? node.epochs().parts(epoch).assignment().self() : -1;
    return self >= 0
        ? Optional.of(new SafetyRollbackDetector(guard.record(), self))
        : Optional.empty();
  }

  private BlockLogReader.Decided read(BlockLogReader log, BlockHeight last) {
    return log.decided(last)
        .orElseThrow(() ->
            new HotShotException(
                "The storage records height "
                    + last
                    + " as decided but lacks that block. Restore the storage, and before the next start use "
                    + SettingName.REJOIN));
  }

  /**
   * Decodes the stored undecided blocks, reporting and skipping damaged ones. The replica fetches a
   * skipped block if it needs it.
   */
  private List<BlockRecord> readable(List<Bytes> undecided) {
    List<BlockRecord> records = new ArrayList<>();
    for (Bytes encoded : undecided) {
      try {
        records.add(BlockRecord.decode(encoded));
      } catch (DecodeException e) {
        node.reporter()
            .trouble(
                "cannot read a stored block: "
                    + e.getMessage()
                    + ". Check the disk, and verify the stored chain with "
                    + SettingName.CHECK);
      }
    }
    return records;
  }

  private StoredSafety safety(RecoveredState state) {
    if (current.isEmpty()) {
      if (state.lastDecided().isPresent() || !state.undecided().isEmpty()) {
        throw new HotShotException(
            "The storage has blocks but no safety record, so it is unknown what this node"
                + " has signed. Before the next start, use "
                + SettingName.REJOIN
                + ": the node keeps the blocks and resumes signing once a quorum of the other members"
                + " has reported their latest views. Rejoin only one member at a time");
      }
      logRejoin("has empty storage");
      return store(Optional.empty(), false);
    }
    StoredSafety stored = current.get();
    if (isDeclaredNew() && isFounder()) {
      return store(StoredSafety.initial(genesis, components.self()), StartInstructions.NONE);
    }
    if (stored.recordEvenInDoubt().isEmpty() && !isDeclaredNew()) {
      logRejoin("has no safety record");
    }
    // Names this network and key in the storage. At this point they can differ only if it has no
    // safety record. An imported chain names no key, so that it can still be extended.
    boolean isBound =
        stored.genesis().equals(genesis.hash())
            && (stored.key().equals(components.self()) || stored.key().equals(StoredSafety.NOBODY));
    return isBound ? stored : store(stored.record(), stored.lost());
  }

  /**
   * Returns what the storage holds about this node's signatures, with the instructions that still
   * apply. Those about a key apply only to that key.
   *
   * @throws HotShotException if it belongs to another network or member
   */
  private Optional<StoredSafety> found(RecoveredState state) {
    if (state.safetyRecord().isEmpty()) {
      return Optional.empty();
    }
    StoredSafety stored;
    try {
      stored = StoredSafety.decode(state.safetyRecord().get());
    } catch (DecodeException e) {
      throw new HotShotException(
          "The storage contains data that this version cannot read: %s. If the safety record is damaged, discard it with %s"
              .formatted(e.getMessage(), SettingName.REJOIN),
          e);
    }
    check(stored);
    StartInstructions given = stored.instructions();
    boolean isForOtherKey =
        (given.declaresNewKey() || given.forcesRejoin()) && !stored.key().equals(components.self());
    return Optional.of(
        stored.with(
            isForOtherKey
                ? StartInstructions.NONE.withRejoins(given.rejoins())
                : given.at(state.lastDecided().orElse(BlockHeight.GENESIS))));
  }

  private void check(StoredSafety stored) {
    if (!stored.genesis().equals(genesis.hash()) && !stored.genesis().equals(Hash.ZERO)) {
      throw new HotShotException(
          "The storage belongs to the network with genesis hash "
              + stored.genesis()
              + ", but this node is configured for "
              + genesis.hash()
              + ". Use the genesis that the storage was created with, or a different storage");
    }
    if (stored.recordEvenInDoubt().isPresent() && !stored.key().equals(components.self())) {
      throw new HotShotException(
          "The storage belongs to the key "
              + stored.key()
              + ", but this node is configured with the key "
              + components.self()
              + ". Each member needs its own storage");
    }
  }

  private StoredSafety store(Optional<SafetyRecord> record, boolean lost) {
    return store(
        new StoredSafety(genesis.hash(), components.self(), record, lost),
        current.map(StoredSafety::instructions).orElse(StartInstructions.NONE));
  }

  /** Stores a state with those of the instructions that it does not carry out. */
  private StoredSafety store(StoredSafety state, StartInstructions instructions) {
    StoredSafety next =
        state.with(instructions.remainingBeside(state).withRejoins(node.start().rejoins()));
    WriteBatch batch = WriteBatch.ofSafetyRecord(next.encoded());
    node.await(storage.append(batch, Durability.SYNCED), "Cannot write to the storage");
    current = Optional.of(next);
    return next;
  }

  private void logRejoin(String why) {
    if (node.isMember() && !node.start().forcesRejoin()) {
      node.reporter()
          .info(
              "this member "
                  + why
                  + ": it will not sign until a quorum of members has reported their latest views");
    }
  }
}
