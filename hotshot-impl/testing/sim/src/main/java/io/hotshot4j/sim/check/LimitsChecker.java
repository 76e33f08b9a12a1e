package io.hotshot4j.sim.check;

import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.BlockHeader;
import io.hotshot4j.api.types.BlockLimits;
import io.hotshot4j.api.types.CanonicalWriter;
import io.hotshot4j.api.types.Committee;
import io.hotshot4j.api.types.Epoch;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.api.types.Membership;
import io.hotshot4j.api.types.NextEpoch;
import io.hotshot4j.sim.kit.Violation;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Checks each block against the limits of its own epoch, and that limits only rise. It reads them
 * from the encoded ends and has its own copy of the ceilings, so it shares no rule with the nodes.
 */
public final class LimitsChecker {
  /** The name under which it reports a violation. */
  public static final String NAME = "limits";

  /** The highest limits that an end may raise to. */
  public static final BlockLimits CEILING = new BlockLimits(16 << 20, 1_000_000);

  /** The first protocol version in which an epoch may end with a raise. */
  public static final int FIRST_VERSION = 4;

  /** The cases that the decided chain has reached. */
  public enum Coverage {
    /** An end raises the limits, and changes nothing else. */
    RAISE_ALONE,
    /** An end raises the limits and changes the committee. */
    RAISE_WITH_MEMBERS,
    /** An end raises the limits and the protocol version. */
    RAISE_WITH_VERSION,
    /** Two consecutive ends raise the limits. */
    RAISES_IN_A_ROW,
    /** A block has exactly as many bytes or transactions as its epoch allows. */
    FULL_BLOCK,
    /** A block has more bytes than were allowed before the last raise. */
    MORE_BYTES,
    /** A block has more transactions than were allowed before the last raise. */
    MORE_TRANSACTIONS
  }

  /**
   * The rules of an epoch.
   *
   * @param former the limits before the last raise
   */
  private record Term(
      BlockLimits limits, BlockLimits former, boolean isRaised, int version, Committee committee) {}

  private final List<Term> terms = new ArrayList<>();
  private final Consumer<Coverage> onCovered;
  private long height;

  /** Creates a checker that reports each case that it meets to {@code onCovered}. */
  public LimitsChecker(Genesis genesis, Consumer<Coverage> onCovered) {
    this.onCovered = onCovered;
    var limits = new BlockLimits(genesis.maxBlockBytes(), genesis.maxTransactions());
    terms.add(new Term(limits, limits, false, genesis.protocolVersion(), genesis.committee()));
  }

  /** Returns the limits of an epoch that has begun. */
  public BlockLimits of(Epoch epoch) {
    return term(epoch).limits();
  }

  /** Returns the limits of the latest epoch. */
  public BlockLimits latest() {
    return terms.getLast().limits();
  }

  private Term term(Epoch epoch) {
    return terms.get((int) (epoch.value() - Epoch.FIRST.value()));
  }

  /** Returns whether an end of this epoch may raise the limits to these. */
  public boolean isPossible(Epoch epoch, BlockLimits next) {
    Term term = term(epoch);
    BlockLimits now = term.limits();
    return term.version() >= FIRST_VERSION
        && !next.equals(now)
        && isInRange(next.maxBlockBytes(), now.maxBlockBytes(), CEILING.maxBlockBytes())
        && isInRange(next.maxTransactions(), now.maxTransactions(), CEILING.maxTransactions());
  }

  private static boolean isInRange(int next, int now, int ceiling) {
    return next == now || next > now && next <= ceiling;
  }

  /** Checks a block that an honest member has voted for, or that is final. */
  public void onAccepted(Block block) {
    Epoch epoch = block.leaf().epoch();
    BlockLimits limits = of(epoch);
    BlockHeader header = block.header();
    Violation.unless(
        bytes(header) <= limits.maxBlockBytes()
            && header.transactionCount() <= limits.maxTransactions(),
        NAME,
        () ->
            "%s has %d bytes and %d transactions, but its epoch allows %s"
                .formatted(block, bytes(header), header.transactionCount(), limits));
    header
        .end()
        .flatMap(LimitsChecker::raiseIn)
        .ifPresent(next ->
            Violation.unless(
                isPossible(epoch, next),
                NAME,
                () -> "%s may not change the limits from %s to %s".formatted(block, limits, next)));
  }

  /** Checks a final block that ends its epoch, and begins the next epoch unless it has begun. */
  public void onEnd(Block block) {
    onAccepted(block);
    if (block.leaf().epoch().value() - Epoch.FIRST.value() + 1 < terms.size()) {
      return;
    }
    Term ended = terms.getLast();
    NextEpoch next = block.header().end().orElseThrow();
    Optional<BlockLimits> raise = raiseIn(next);
    terms.add(
        new Term(
            raise.orElse(ended.limits()),
            raise.isPresent() ? ended.limits() : ended.former(),
            raise.isPresent(),
            next.protocolVersion(),
            next.committee()));
    if (raise.isPresent()) {
      boolean withMembers = !next.committee().equals(ended.committee());
      boolean withVersion = next.protocolVersion() > ended.version();
      cover(Coverage.RAISE_ALONE, !withMembers && !withVersion);
      cover(Coverage.RAISE_WITH_MEMBERS, withMembers);
      cover(Coverage.RAISE_WITH_VERSION, withVersion);
      cover(Coverage.RAISES_IN_A_ROW, ended.isRaised());
    }
  }

  /** Checks a block that an honest node has decided. */
  public void onDecided(Block block) {
    BlockHeader header = block.header();
    if (header.end().isPresent()) {
      onEnd(block);
    } else {
      onAccepted(block);
    }
    if (block.height().value() > height) {
      height = block.height().value();
      Term term = term(block.leaf().epoch());
      cover(
          Coverage.FULL_BLOCK,
          bytes(header) == term.limits().maxBlockBytes()
              || header.transactionCount() == term.limits().maxTransactions());
      cover(Coverage.MORE_BYTES, bytes(header) > term.former().maxBlockBytes());
      cover(
          Coverage.MORE_TRANSACTIONS, header.transactionCount() > term.former().maxTransactions());
    }
  }

  /** Checks the limits that a node has derived for an epoch. */
  public void onMembership(Membership membership) {
    BlockLimits expected = of(membership.epoch());
    Violation.unless(
        membership.limits().equals(expected),
        NAME,
        () -> "a node has %s in %s, not %s".formatted(membership.limits(), membership, expected));
  }

  private void cover(Coverage reached, boolean isReached) {
    if (isReached) {
      onCovered.accept(reached);
    }
  }

  private static long bytes(BlockHeader header) {
    return (long) header.payloadLength()
        + header.end().map(end -> encoded(end).remaining()).orElse(0);
  }

  /** A raise has scheme 1, and the limits as the registration of the first member. */
  private static Optional<BlockLimits> raiseIn(NextEpoch next) {
    ByteBuffer bytes = encoded(next);
    if (bytes.get(Integer.BYTES) != 1) {
      return Optional.empty();
    }
    int key = Integer.BYTES + 1 + Integer.BYTES;
    int limits = key + Integer.BYTES + bytes.getInt(key) + Long.BYTES + Integer.BYTES;
    return Optional.of(new BlockLimits(bytes.getInt(limits), bytes.getInt(limits + Integer.BYTES)));
  }

  private static ByteBuffer encoded(NextEpoch next) {
    return ByteBuffer.wrap(next.write(new CanonicalWriter(512)).toBytes().toByteArray());
  }
}
