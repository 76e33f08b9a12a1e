package io.hotshot4j.settlement.internal.l1;

import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.CanonicalWriter;
import io.hotshot4j.api.types.DecodeException;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.ethereum.internal.http.Rpc;
import io.hotshot4j.ethereum.internal.l1.ConfirmCalls;
import io.hotshot4j.ethereum.internal.shared.L1PositionSearch;
import io.hotshot4j.ethereum.internal.types.EthereumAddress;
import io.hotshot4j.l1.L1Position;
import io.hotshot4j.light.BlockTree;
import io.hotshot4j.light.MerklePath;
import io.hotshot4j.settlement.internal.signing.OwnTree;
import io.hotshot4j.support.internal.text.SettingName;
import io.hotshot4j.support.internal.time.Scheduler;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * Builds the {@code confirm} calls that prove to an inbox contract which messages the chain has
 * delivered. Message 0 is confirmed at once, and later ones when the oldest unconfirmed message has
 * used half of the contract's time limit. Not thread-safe.
 */
public final class Confirmations implements ConfirmCalls {
  /**
   * The most blocks to search backwards for a header with an {@link L1Position}. It exceeds the
   * empty blocks of an EVM chain's longest idle period, at 25 blocks per second.
   */
  private static final int MAX_SEARCHED = 100_000;

  /**
   * The time limit for searching backwards through blocks in one call of {@link #next}. A longer
   * search continues in the next call, which may ask another source.
   */
  private static final Duration SEARCH_TIME = Duration.ofSeconds(10);

  /**
   * How often in a row an unfinished search through the blocks may resume and fail before it starts
   * over, because its blocks may be pruned.
   */
  private static final int MAX_RESUMED = 8;

  private final EthereumAddress address;
  private final Hash genesis;
  private final Chain chain;
  private final Scheduler scheduler;

  /**
   * The verified block from which an unfinished backward search for an {@link L1Position} resumes.
   * The search ends at the height {@code lowest}.
   */
  private Optional<Block> reached = Optional.empty();

  private long lowest;
  private int resumed;

  /** The decided blocks, from a source that may lie or be slow. */
  public interface Chain {
    /** Returns the block at a height. */
    Block block(long height) throws IOException;

    /**
     * Returns the Merkle path of a block in the tree of the blocks below the height {@code until}.
     */
    List<Hash> path(long height, long until) throws IOException;
  }

  /** Creates a builder of {@code confirm} calls for the inbox contract at an address. */
  public Confirmations(EthereumAddress address, Hash genesis, Chain chain, Scheduler scheduler) {
    this.scheduler = scheduler;
    this.address = address;
    this.genesis = genesis;
    this.chain = chain;
  }

  @Override
  public EthereumAddress inbox() {
    return address;
  }

  @Override
  public Optional<Bytes> next(Rpc provider) throws IOException {
    InboxContract inbox = new InboxContract(provider, address);
    Optional<EthereumAddress> lightClient = inbox.lightClient();
    if (lightClient.isEmpty()) {
      return Optional.empty();
    }
    long next = inbox.next();
    boolean isDue =
        next == 0 ? inbox.count() > 0 : inbox.age().compareTo(inbox.window().dividedBy(2)) > 0;
    if (!isDue) {
      return Optional.empty();
    }
    Optional<AcceptedState> state =
        AcceptedState.read(provider, lightClient.get(), genesis, provider.head());
    Optional<SettledBlock> proof = Optional.empty();
    if (state.isPresent()) {
      Block top =
          state
              .get()
              .formOf(chain.block(state.get().height()))
              .orElseThrow(() ->
                  new IOException(
                      "a node returned another block than the light client has accepted"));
      proof = proof(state.get(), top, next);
      reached = Optional.empty();
    }
    if (proof.isEmpty() && inbox.isOverdue()) {
      throw new IOException(
          ("message %d is overdue, and no block that the light client %s covers has delivered it;"
                  + " check that a quorum of members follows L1, and that this light client gets states")
              .formatted(next, lightClient.get()));
    }
    return proof.map(InboxContract::confirm);
  }

  /**
   * Returns a proof of the latest header at or below {@code top} that has an {@link L1Position}, if
   * that position shows that message {@code next} was delivered.
   */
  private Optional<SettledBlock> proof(AcceptedState state, Block top, long next)
      throws IOException {
    Block block = latestWithPosition(top);
    Optional<L1Position> position = positionOf(block);
    if (position.isPresent() && !position.get().inbox().equals(address.bytes())) {
      throw new IOException(
          "the chain follows the inbox %s; set %s to that address"
              .formatted(
                  new EthereumAddress(position.get().inbox()),
                  new SettingName("L1_INBOX", "the builder's inbox")));
    }
    if (position.isEmpty() || position.get().next() <= next) {
      return Optional.empty();
    }
    Bytes path = Bytes.EMPTY;
    if (!block.equals(top)) {
      List<Hash> hashes = chain.path(block.height().value(), state.height());
      block =
          OwnTree.forms(block).stream()
              .filter(form -> leadsTo(state, form, hashes))
              .findFirst()
              .orElseThrow(() -> new IOException("a node returned a false audit path"));
      CanonicalWriter writer = new CanonicalWriter(1024).i32(hashes.size());
      hashes.forEach(writer::hash);
      path = writer.toBytes();
    }
    return Optional.of(new SettledBlock(state.state(top), state.slot(), block, path));
  }

  private static boolean leadsTo(AcceptedState state, Block block, List<Hash> path) {
    Hash leaf = BlockTree.leafHash(block.commitment());
    return MerklePath.root(leaf, block.height().value(), state.height(), path)
        .equals(Optional.of(state.newest().blocks()));
  }

  /**
   * Searches backwards from {@code top} for the latest block whose header has an {@link
   * L1Position}. It stops early at a header that would have one if the chain followed L1.
   */
  private Block latestWithPosition(Block top) throws IOException {
    reached =
        reached.filter(it -> resumed++ < MAX_RESUMED && it.height().value() < top.height().value());
    if (reached.isEmpty()) {
      lowest = top.height().value() - MAX_SEARCHED;
    }
    long began = scheduler.nanoTime();
    return L1PositionSearch.from(reached.orElse(top), block -> verifiedParent(block, began));
  }

  private Optional<Block> verifiedParent(Block block, long began) throws IOException {
    if (block.height().value() <= lowest || positionOf(block).isPresent()) {
      return Optional.empty();
    }
    if (scheduler.nanoTime() - began > SEARCH_TIME.toNanos()) {
      reached = Optional.of(block);
      resumed = 0;
      throw new IOException("the search for the last L1 position goes on in the next round");
    }
    Block parent = chain.block(block.height().value() - 1);
    if (!parent.commitment().equals(block.leaf().parent())) {
      throw new IOException("a node returned a false parent of block " + block.height());
    }
    return Optional.of(parent);
  }

  /**
   * Returns the L1 position at the start of a header's application data. The inbox contract reads
   * only there, so a header that ends an epoch counts as having none.
   */
  private static Optional<L1Position> positionOf(Block block) throws IOException {
    try {
      return L1Position.ofHeader(block.header().application());
    } catch (DecodeException e) {
      throw new IOException("block " + block.height() + " has a malformed L1 position", e);
    }
  }
}
