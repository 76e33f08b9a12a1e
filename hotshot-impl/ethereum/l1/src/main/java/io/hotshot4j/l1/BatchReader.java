package io.hotshot4j.l1;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.ethereum.internal.l1.L1AdviceNames;
import io.hotshot4j.ethereum.internal.l1.L1Fault;
import io.hotshot4j.ethereum.internal.l1.L1Header;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;

/**
 * Reads from the L1 inbox contract the batches of messages that could be delivered next, given how
 * far the chain has read it (its {@link L1Position}). Not thread-safe.
 */
final class BatchReader {
  /** Thrown if the node is configured with an L1 inbox contract that this chain cannot follow. */
  static final class WrongInbox extends IOException {
    private static final long serialVersionUID = 1L;

    WrongInbox(String message) {
      super(message);
    }
  }

  private final Provider provider;
  private final Bytes inbox;
  private final Hash genesis;
  private final boolean needsBridge;
  private final Optional<Function<L1Bridge, Optional<String>>> bridge;

  /**
   * The inbox contract's immutable settings as last read. Empty before the first read, and after
   * {@link #doubt}.
   */
  private volatile Optional<Provider.Terms> known = Optional.empty();

  /**
   * The inbox contract's immutable settings, once two consecutive reads agree. The second read
   * keeps a single false answer from being cached.
   */
  private volatile Optional<Provider.Terms> repeated = Optional.empty();

  /**
   * The cached batches for L1 blocks that other members have signed and that are below this
   * member's own latest finalized block, by L1 block number.
   */
  private final NavigableMap<Long, L1Batch> lower = new TreeMap<>();

  private int turn;

  BatchReader(
      Provider provider,
      Bytes inbox,
      Hash genesis,
      Optional<Function<L1Bridge, Optional<String>>> bridge,
      boolean needsBridge) {
    this.needsBridge = needsBridge;
    this.provider = provider;
    this.inbox = inbox;
    this.genesis = genesis;
    this.bridge = bridge;
  }

  /**
   * Validates the configured inbox contract at startup, unless the chain already follows it. In
   * that case a provider that contradicts it is wrong, and must not keep the node from starting.
   */
  void checkAtStart(Optional<L1Position> position) throws IOException {
    if (!position.map(L1Position::inbox).equals(Optional.of(inbox))) {
      terms(position);
    }
  }

  /**
   * Returns the immutable settings of the configured inbox contract, after checking that the chain
   * follows that contract or could start to.
   */
  Provider.Terms terms(Optional<L1Position> position) throws IOException {
    String name = Fields.shown(inbox);
    if (position.isPresent() && !position.get().inbox().equals(inbox)) {
      repeated = Optional.empty();
      throw new WrongInbox(
          "this chain follows the inbox %s, which cannot be changed; configure it instead of %s"
              .formatted(Fields.shown(position.get().inbox()), name));
    }
    // Before the first batch, a reorganization may still replace the contract.
    Provider.Terms terms =
        known.isPresent() && known.equals(repeated) && position.isPresent()
            ? known.get()
            : provider.terms();
    if (!terms.genesis().equals(genesis)) {
      throw new WrongInbox(
          ("the inbox %s belongs to the genesis %s, but this network's is %s; deploy an inbox for"
                  + " this network")
              .formatted(name, terms.genesis(), genesis));
    }
    if (terms.bridge().isPresent() && bridge.isEmpty()) {
      throw new WrongInbox(
          ("the inbox %s is a bridge, whose deposits this node could not return; start a state"
                  + " machine with Rollup in hotshot-rollup, or deploy an inbox without a bridge")
              .formatted(name));
    }
    if (terms.bridge().isEmpty() && needsBridge) {
      throw new WrongInbox(
          "the inbox %s is not a bridge; use the address from %s"
              .formatted(name, L1AdviceNames.ROLLUP_BRIDGE));
    }
    if (known.equals(Optional.of(terms))) {
      repeated = known;
    }
    known = Optional.of(terms);
    return terms;
  }

  /**
   * Returns the bridge contract's settings; empty if the inbox is not a bridge, or two reads have
   * not agreed yet. Any thread may call this.
   */
  Optional<L1Bridge> bridge() {
    return repeated.flatMap(Provider.Terms::bridge);
  }

  /**
   * Returns the bridge's withdrawal address ({@link L1Bridge#exit}), or no bytes if the inbox is
   * not a bridge; empty until two reads agree. Any thread may call this.
   */
  Optional<Bytes> exit() {
    return repeated.map(terms -> terms.bridge().map(L1Bridge::exit).orElse(Bytes.EMPTY));
  }

  /**
   * The result of one poll of L1: the batches to sign, and the number of inbox messages that the
   * chain has not delivered. A node outside the committee reads no batches.
   */
  record Reading(List<L1Batch> batches, long undelivered) {}

  /**
   * Polls the L1 inbox once, using the first provider whose answers pass all checks.
   *
   * @param others the highest L1 block number that each member has signed
   * @param isQuiet whether cached answers may be reused
   */
  Reading poll(Optional<L1Position> position, List<Long> others, boolean isMember, boolean isQuiet)
      throws IOException {
    long named =
        others.stream().reduce(position.map(at -> at.block().number()).orElse(0L), Math::max);
    return provider.poll(
        isQuiet && position.isPresent(),
        named,
        isNew -> {
          if (isNew) {
            doubt();
          }
          if (!isMember) {
            terms(position);
          }
          return new Reading(isMember ? read(position, others) : List.of(), undelivered(position));
        });
  }

  /** Discards the cached inbox settings and batches, in case a provider's answer was false. */
  void doubt() {
    lower.clear();
    known = Optional.empty();
  }

  /**
   * Returns the batches that could follow {@code position}: first the one for the highest finalized
   * L1 block whose number is a multiple of {@link Provider.Terms#step}, then those for the lower L1
   * blocks in {@code others}, which other members have signed.
   */
  List<L1Batch> read(Optional<L1Position> position, List<Long> others) throws IOException {
    Provider.Terms terms = terms(position);
    long finalized = provider.finalized();
    long own = finalized - finalized % terms.step();
    long lowest = position.map(at -> at.block().number()).orElse(0L);
    if (own < lowest) {
      throw new IOException(
          ("the provider has finalized only L1 block %d, but the chain is at %d; if this lasts,"
                  + " check that the provider is in sync")
              .formatted(finalized, lowest));
    }
    if (position.isPresent()) {
      requireSameChain(position.get().block());
    } else if (terms.bridge().isPresent()) {
      requireAllowed(terms.bridge().get());
    }
    long first = position.map(L1Position::next).orElse(0L);
    long confirmed = provider.confirmed();
    if (confirmed > first) {
      throw new L1Fault(
          L1Fault.Kind.NODE_BEHIND,
          ("the inbox has proof that %d messages were delivered, but this node has seen %d; unless"
                  + " it is catching up, the chain was started again from its genesis, and must not"
                  + " deliver them twice")
              .formatted(confirmed, first));
    }
    List<L1Batch> batches = new ArrayList<>(List.of(batch(first, own)));
    List<Long> named = new ArrayList<>(new TreeSet<>(others));
    named.removeIf(number -> number < lowest || number >= own || number % terms.step() != 0);
    readLower(first, named);
    batches.addAll(lower.descendingMap().values());
    if (batches.stream().flatMap(it -> it.messages().stream()).anyMatch(it -> it.gwei() > 0)) {
      if (terms.bridge().isEmpty()) {
        throw new IOException(
            ("the provider reports a deposit, but %s is not a bridge; either the provider is wrong,"
                    + " or the contract is not a genuine inbox")
                .formatted(Fields.shown(inbox)));
      }
      // Check the bridge again for each deposit: the contract may have posed as a plain inbox until
      // the chain followed it.
      if (position.isPresent()) {
        requireAllowed(terms.bridge().get().activated());
      }
    }
    return batches;
  }

  private void requireAllowed(L1Bridge found) throws IOException {
    Optional<String> objection = bridge.orElseThrow().apply(found);
    if (objection.isPresent()) {
      throw new IOException(objection.get());
    }
  }

  /**
   * Reads and caches the batches for the L1 blocks in {@code named}, which other members have
   * signed and which are below this member's own. Each poll starts with a different block, because
   * faulty members may name more blocks than the provider serves in one poll, or one from before
   * the inbox existed.
   */
  private void readLower(long first, List<Long> named) {
    lower.values().removeIf(old -> old.first() != first || !named.contains(old.block().number()));
    named.removeAll(lower.keySet());
    Collections.rotate(named, turn++);
    for (long number : named) {
      try {
        lower.put(number, batch(first, number));
      } catch (IOException _) {
        return;
      }
    }
  }

  private void requireSameChain(L1Block decided) throws IOException {
    L1Header.requireSame(decided.number(), decided.hash(), provider.block(decided.number()).hash());
  }

  private L1Batch batch(long first, long number) throws IOException {
    return new L1Batch(inbox, provider.block(number), first, provider.read(first, number));
  }

  private long undelivered(Optional<L1Position> position) throws IOException {
    return Math.max(0, provider.count() - position.map(L1Position::next).orElse(0L));
  }
}
