package io.hotshot4j.settlement.internal.l1;

import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.View;
import io.hotshot4j.ethereum.internal.l1.Contract;
import io.hotshot4j.ethereum.internal.l1.FinalizedValue;
import io.hotshot4j.ethereum.internal.l1.L1Client;
import io.hotshot4j.ethereum.internal.types.AbiWriter;
import io.hotshot4j.l1.internal.BridgeAnchor;
import io.hotshot4j.settlement.types.ExitStatus;
import io.hotshot4j.support.internal.text.FailureText;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Follows the exit of a state machine's bridge for one node: its anchor, and the time until anyone
 * can freeze it. One thread polls, and any may read.
 */
public final class ExitWatch implements BridgeAnchor {
  private static final Logger LOG = LoggerFactory.getLogger(ExitWatch.class);

  /** The part of the delay after which an unconfirmed bridge is a problem. */
  private static final int WARNING_DIVISOR = 8;

  /** How often in a delay the stored reading is renewed if only L1's time has changed. */
  private static final int WRITES_PER_DELAY = 1000;

  private final StateBridgeContract contract;
  private final L1Client l1;
  private final BalanceTable table;
  private final FinalizedValue<Long> finalized = new FinalizedValue<>();
  private volatile Optional<FreezeDeadline> deadline = Optional.empty();
  private volatile long finalizedHeight;
  private volatile Optional<Path> file = Optional.empty();
  private Optional<FreezeDeadline> stored = Optional.empty();
  private boolean wasRefusing;

  /** Creates a watch for a node whose machine has this table. */
  public ExitWatch(StateBridgeContract contract, L1Client l1, BalanceTable table) {
    this.contract = contract;
    this.l1 = l1;
    this.table = table;
  }

  /** Continues from the reading in a file, and stores later ones there. Call it before a poll. */
  public void keepIn(Path path) {
    file = Optional.of(path);
    try {
      deadline = deadline.isPresent() ? deadline : FreezeDeadline.read(path, contract.address());
    } catch (IOException e) {
      LOG.warn("cannot read {}; it is rewritten from L1: {}", path, FailureText.text(e));
    }
  }

  /**
   * Returns why this node's machine must not use the bridge, if that is known from L1 or from an
   * earlier run. Sends no request.
   */
  public Optional<String> objectionToTable() {
    Optional<StateBridgeContract.Terms> terms = contract.knownTerms();
    return terms.isPresent()
        ? table.objectionTo(terms.get())
        : deadline.flatMap(it -> table.objectionTo(it.bridge(), Optional.of(it.exit())));
  }

  /** Reads the bridge, unless it is known to have no exit. */
  public void poll() throws IOException {
    Optional<ExitTerms> exit = contract.terms().exit();
    if (exit.isEmpty()) {
      return;
    }
    FreezeDeadline read = l1.fromOne(_ -> readDeadline(exit.get()));
    deadline = Optional.of(read);
    file.ifPresent(path -> store(read, path));
    log(objectionToCalls());
    l1.fromOne(provider -> finalized.read(provider, this::anchorHeightAt))
        .ifPresent(height -> finalizedHeight = Math.max(finalizedHeight, height));
  }

  private FreezeDeadline readDeadline(ExitTerms exit) throws IOException {
    Instant l1Time = Instant.ofEpochSecond(StateBridgeContract.l1Seconds(l1));
    Instant seenAt =
        deadline.filter(it -> it.l1Time().equals(l1Time)).map(it -> it.seenAt()).orElse(now());
    return new FreezeDeadline(
        contract.address(), exit, contract.freezableAt(), contract.isFrozen(), l1Time, seenAt);
  }

  private Optional<Long> anchorHeightAt(String block) throws IOException {
    var word = contract.contract().readAt(block, "anchorHeight()", new AbiWriter(), 1);
    return word.isEmpty() ? Optional.empty() : Optional.of(Contract.number(word.get(), 0));
  }

  private void store(FreezeDeadline read, Path path) {
    Instant renewal = now().minus(read.exit().delay().dividedBy(WRITES_PER_DELAY));
    if (stored
        .filter(it -> it.freezableAt().equals(read.freezableAt()))
        .filter(it -> it.isFrozen() == read.isFrozen())
        .filter(it -> it.equals(read) || it.seenAt().isAfter(renewal))
        .isPresent()) {
      return;
    }
    stored = Optional.of(read);
    try {
      read.write(path);
    } catch (IOException e) {
      if (!Thread.currentThread().isInterrupted()) {
        LOG.warn(
            "cannot write {}: {}. After a restart, the node needs L1 to know when the bridge can be"
                + " frozen; check the disk",
            path,
            FailureText.text(e));
      }
    }
  }

  private void log(Optional<String> refusal) {
    if (refusal.isPresent() && !wasRefusing) {
      LOG.warn("{}", refusal.get());
    } else if (refusal.isEmpty() && wasRefusing) {
      LOG.info("the bridge has a recent confirmation again, so this node takes calls");
    }
    wasRefusing = refusal.isPresent();
  }

  @Override
  public Optional<Boolean> hasExit() {
    // A node without a table never follows a bridge with an exit.
    return contract
        .knownTerms()
        .map(it -> it.exit().isPresent())
        .or(() -> deadline.map(_ -> true))
        .or(() -> Optional.of(false).filter(_ -> table.prefix().isEmpty()));
  }

  @Override
  public long finalizedHeight() {
    return hasExit().orElse(true) ? finalizedHeight : Long.MAX_VALUE;
  }

  /**
   * Returns the {@link #finalizedHeight} as the oldest state that the node must be able to rebuild.
   */
  public BlockHeight oldestNeededState() {
    return new BlockHeight(Math.min(finalizedHeight(), View.MAX_VALUE));
  }

  /** Returns the state of the exit; empty if there is none, or it has not been read yet. */
  public Optional<ExitStatus> status() {
    return deadline.map(it -> new ExitStatus(it.exit().delay(), it.timeLeft(now()), it.isFrozen()));
  }

  @Override
  public Optional<String> objectionToCalls() {
    return status()
        .filter(ExitStatus::refusesCalls)
        .map(it ->
            it.isFrozen()
                ? "the bridge is frozen, so this rollup has ended and takes no calls; take your"
                    + " ether out of the bridge with a refund or an escape"
                : ("this node takes no calls, because it has seen no recent confirmation on L1:"
                        + " anyone can freeze the bridge in %s, which would undo them. Try again"
                        + " later, or ask the operators to restore settlement")
                    .formatted(text(it.timeLeft())));
  }

  /** Returns a warning for operators if the bridge has long been unconfirmed, and is not frozen. */
  public Optional<String> warning() {
    return status()
        .filter(it -> !it.isFrozen())
        .filter(it -> waited(it).compareTo(it.delay().dividedBy(WARNING_DIVISOR)) >= 0)
        .map(it ->
            ("anyone can freeze the bridge in %s, which ends the rollup, because a state or a"
                    + " message has been unconfirmed for %s; this node %s. Check that a funded"
                    + " payer runs, that messages from L1 are delivered, and that no migration"
                    + " hangs")
                .formatted(
                    text(it.timeLeft()),
                    text(waited(it)),
                    it.refusesCalls()
                        ? "refuses calls"
                        : "refuses calls once half of the delay has passed"));
  }

  private static Duration waited(ExitStatus status) {
    return status.delay().minus(status.timeLeft());
  }

  private static String text(Duration time) {
    return time.toDays() + " d " + time.toHoursPart() + " h";
  }

  private Instant now() {
    return Instant.ofEpochMilli(l1.scheduler().currentTimeMillis());
  }
}
