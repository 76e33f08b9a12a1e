package io.hotshot4j.runtime;

import io.hotshot4j.api.HotShotException;
import io.hotshot4j.api.RecoveryPlan;
import io.hotshot4j.api.app.DurableState;
import io.hotshot4j.api.storage.ConsensusStorage;
import io.hotshot4j.api.storage.Durability;
import io.hotshot4j.api.storage.RecoveredState;
import io.hotshot4j.api.storage.WriteBatch;
import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Committee;
import io.hotshot4j.api.types.DecodeException;
import io.hotshot4j.api.types.EpochEnd;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.PublicKey;
import io.hotshot4j.runtime.internal.record.StartPreparation;
import io.hotshot4j.runtime.internal.record.StoredSafety;
import io.hotshot4j.runtime.internal.start.ForcedRejoin;
import io.hotshot4j.support.internal.text.FailureText;
import io.hotshot4j.support.internal.text.SettingName;
import java.io.IOException;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletionException;

/**
 * Prepares the storage of a stopped node for a first start or a recovery. Each call writes to the
 * storage and starts no node. It takes effect once, at an ordinary start, so it belongs in a
 * command that an operator runs, and not in the code that starts the node.
 *
 * <p>Each call throws a {@link HotShotException} if it is refused or the storage cannot be used.
 */
public final class NextStart {
  private static final StoredSafety UNREADABLE =
      new StoredSafety(Hash.ZERO, StoredSafety.NOBODY, Optional.empty(), true);

  private final Opener opener;
  private final int rejoinNumber;

  /** Opens the node's storage. It is called for each step, and the storage is then closed. */
  @FunctionalInterface
  public interface Opener {
    /** Returns the storage, which must not be recovered yet. */
    ConsensusStorage open() throws IOException;
  }

  private interface Change {
    StoredSafety apply(StartPreparation rules, ConsensusStorage storage)
        throws IOException, DecodeException;
  }

  private NextStart(Opener opener, int rejoinNumber) {
    this.opener = opener;
    this.rejoinNumber = rejoinNumber;
  }

  /** Returns the calls for this storage. For a data directory, use {@code NodeHome.nextStart}. */
  public static NextStart of(Opener storage) {
    return new NextStart(Objects.requireNonNull(storage, "storage"), 1);
  }

  /**
   * Returns the calls for a further {@link #rejoin} or {@link #forceRejoin} on the same storage.
   * Each number discards an intact record only once, and a refusal names the next one.
   *
   * @param number 2 for the second rejoin, and so on
   */
  public NextStart again(int number) {
    if (number < 1) {
      throw new IllegalArgumentException("the number of a rejoin must be positive, not " + number);
    }
    return new NextStart(opener, number);
  }

  /**
   * Declares that this key has never signed in the node's network, so that the member signs at
   * once. That bootstraps a network with a key that the node has not generated itself, and lets a
   * late member start while the others are no quorum. A false declaration makes the member
   * Byzantine. It is refused if the storage has or has had a safety record.
   */
  public void markNewKey(PublicKey key) {
    Objects.requireNonNull(key, "key");
    change((rules, _) -> rules.markNewKey(key));
  }

  /**
   * Discards the safety record, which holds what the member has signed, and keeps the blocks. The
   * member then signs again only in views above those that a quorum of the others reports. Use it
   * on a copy of a storage, or if the record is damaged, and on one member at a time. A second
   * rejoin on the same storage needs {@link #again}.
   */
  public void rejoin() {
    if (isEmpty()) {
      throw new HotShotException(
          "The storage is empty, so it has no safety record to discard. Check that it is the right"
              + " one. On an empty storage, a member rejoins by itself");
    }
    discard((rules, _) -> rules.rejoin());
  }

  /**
   * Returns whether a start would find neither a record nor a new key. Without blocks, a storage
   * whose record is damaged looks empty too, but only once that record is discarded.
   */
  private boolean isEmpty() {
    try (ConsensusStorage storage = opener.open()) {
      return StartPreparation.read(storage.recover()).equals(Optional.of(StoredSafety.EMPTY))
          && !storage.hasNewKey(true);
    } catch (IOException _) {
      return false;
    }
  }

  /**
   * Like {@link #rejoin}, for a member without which the others are no quorum, as in a network of
   * one to three. It moves the network to a view far above any that it has used.
   *
   * <p>No decided block is lost if every quorum needs all members and one of them has its storage.
   * Otherwise the chain continues from the highest block that the members still have, and a node
   * that knows later blocks stops.
   */
  public void forceRejoin(Genesis genesis, PublicKey key) {
    discard((rules, storage) -> {
      List<Bytes> ends = storage.ends();
      Committee latest =
          ends.isEmpty() ? genesis.committee() : EpochEnd.decode(ends.getLast()).next().committee();
      ForcedRejoin.requireAllowed(latest, key);
      return rules.forceRejoin(genesis.hash(), key);
    });
  }

  /**
   * Has the member take part in a joint recovery, which continues a chain after so many members
   * have lost their safety records that the others are not a quorum. Make the same call for every
   * member that is not absent. They must be a quorum, and those with intact records must have at
   * least a third of the stake. If those are honest, no decided block is lost. The node's readiness
   * names the members that it waits for, or the reason for a refusal.
   *
   * <p>The recovery lasts through restarts, until a later block is decided or it is {@linkplain
   * #cancelRecovery cancelled}. It has no effect on an observer.
   *
   * @param height the highest {@linkplain io.hotshot4j.api.NodeStatus#decidedHeight decided height}
   *     of the members
   * @param leaf the commitment of that block
   * @param absent the members that cannot take part, usually none
   */
  public void recoverJointly(BlockHeight height, Hash leaf, Collection<PublicKey> absent) {
    recover(height, leaf, absent, false);
  }

  /**
   * Like {@link #recoverJointly}, if the members with intact records have less than a third of the
   * stake, as after the loss of all disks. The chain continues from the given block, which at least
   * one member must have, for example from a backup. <b>All later blocks are lost</b>, so stop
   * every node that has one. Anyone who has the members' signatures on the state at a lost block
   * can still post that state to an L1 contract, until the contract has passed its height.
   *
   * <p>The member takes part only once its {@linkplain NodeBuilder#hold hold} has ended. Its clock
   * must be correct.
   */
  public void recoverFromBackups(BlockHeight height, Hash leaf, Collection<PublicKey> absent) {
    recover(height, leaf, absent, true);
  }

  private void recover(
      BlockHeight height, Hash leaf, Collection<PublicKey> absent, boolean isFromBackups) {
    var plan =
        new RecoveryPlan(
            Objects.requireNonNull(height, "height"),
            Objects.requireNonNull(leaf, "leaf"),
            List.copyOf(absent),
            isFromBackups);
    change((rules, _) -> rules.recover(Optional.of(plan)));
  }

  /** Takes the member out of an unfinished joint recovery. */
  public void cancelRecovery() {
    change((rules, _) -> rules.recover(Optional.empty()));
  }

  /**
   * States that the storage is intact, and that only the database of its {@link
   * io.hotshot4j.api.app.DurableApplication} was replaced by a newer copy. The member then keeps
   * its safety record, and need not rejoin. <b>If the storage was ever restored or rolled back
   * without a rejoin since, the member may sign twice.</b>
   *
   * <p>The statement applies only to the highest database that the node has found ahead of its log,
   * which its messages name. It is refused without a safety record.
   *
   * @param height the height of the copy, as its {@code durableState} first reported it
   * @param commitment its state commitment at that height, or the hash that a refusal names
   */
  public void confirmIntactStorage(BlockHeight height, Hash commitment) {
    var database = new DurableState(Objects.requireNonNull(height, "height"), commitment);
    change((rules, _) -> rules.confirmIntactStorage(database));
  }

  private void change(Change change) {
    write(change, false);
  }

  private void discard(Change change) {
    write(
        (rules, storage) -> {
          rules.requireNewRejoin(rejoinNumber);
          StoredSafety next = change.apply(rules, storage);
          return next.with(next.instructions().withRejoins(rejoinNumber));
        },
        true);
  }

  private void write(Change change, boolean discards) {
    try (ConsensusStorage storage = opener.open()) {
      if (discards) {
        storage.discardSafetyRecord();
      }
      RecoveredState state = storage.recover();
      // Even a record that is discarded names the storage's network and key.
      Optional<StoredSafety> found = StartPreparation.read(state);
      if (found.isEmpty() && !discards) {
        throw new HotShotException(
            "The storage's safety record is missing or damaged: first use " + SettingName.REJOIN);
      }
      var rules =
          new StartPreparation(
              found.orElse(UNREADABLE), state.lastDecided().orElse(BlockHeight.GENESIS));
      StoredSafety next = change.apply(rules, storage);
      if (!next.equals(StoredSafety.EMPTY) || !rules.found().equals(StoredSafety.EMPTY)) {
        WriteBatch batch = WriteBatch.ofSafetyRecord(next.encoded());
        storage.append(batch, Durability.SYNCED).toCompletableFuture().join();
      }
    } catch (IOException | DecodeException | CompletionException e) {
      throw new HotShotException("The storage cannot be used: " + FailureText.message(e), e);
    }
  }
}
