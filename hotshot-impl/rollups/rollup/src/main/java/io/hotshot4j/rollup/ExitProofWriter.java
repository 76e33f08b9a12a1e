package io.hotshot4j.rollup;

import io.hotshot4j.api.HotShotException;
import io.hotshot4j.api.storage.StateBackend;
import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.ethereum.L1Connection;
import io.hotshot4j.ethereum.internal.l1.L1Client;
import io.hotshot4j.ethereum.internal.l1.ParentChain;
import io.hotshot4j.ethereum.internal.types.EthereumAddress;
import io.hotshot4j.l1.L1Position;
import io.hotshot4j.node.chain.Progress;
import io.hotshot4j.node.members.Members;
import io.hotshot4j.settlement.internal.l1.StateBridgeContract;
import io.hotshot4j.state.StateReplay;
import io.hotshot4j.state.internal.bridge.ProvableState;
import io.hotshot4j.state.machine.StateView;
import io.hotshot4j.state.typed.Account;
import io.hotshot4j.state.typed.Counters;
import io.hotshot4j.support.internal.text.FailureText;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Writes the proofs with which users take their ether out of a frozen bridge, as static files. It
 * needs one node's data directory or backup, but no running node and no key. Not thread-safe.
 *
 * <pre>{@code
 * ExitProofWriter.of(StateReplay.of(backup, machine), CASH)
 *     .bridge(address, providers)
 *     .write(Backend.memory(), directory);
 * }</pre>
 */
public final class ExitProofWriter {
  private final StateReplay replay;
  private final Counters<Account> balances;
  private Progress progress = (_, _, _) -> {};
  private @Nullable AnchorSource anchor;

  /**
   * The state to prove.
   *
   * @param state its commitment, if the bridge has named it
   */
  private record Anchor(
      long l1ChainId, BlockHeight height, Optional<Hash> state, boolean isFrozen) {}

  private interface AnchorSource {
    Anchor read() throws IOException;
  }

  /**
   * What {@link #write} has written.
   *
   * @param height the height of the proved state
   * @param anchor the commitment to that state
   * @param isFrozen whether the bridge was seen frozen at that state. If not, its anchor can still
   *     move, and the proofs of balances then have to be written again
   * @param accounts the number of addresses with a balance or a withdrawal
   * @param provedGwei the sum of the proved balances
   * @param heldGwei the most that the bridge pays for all balances together
   * @param unprovedRows the number of the table's rows that are not an Ethereum address's balance
   */
  public record Summary(
      BlockHeight height,
      Hash anchor,
      boolean isFrozen,
      long accounts,
      long provedGwei,
      long heldGwei,
      long unprovedRows) {}

  private ExitProofWriter(StateReplay replay, Counters<Account> balances) {
    this.replay = replay.members(Members.create());
    this.balances = Objects.requireNonNull(balances, "balances");
  }

  /**
   * Begins to configure the job.
   *
   * @param replay names the source and the machine, whose code must be able to execute the blocks
   *     up to the anchor
   * @param balances the table that the bridge was deployed with
   */
  public static ExitProofWriter of(StateReplay replay, Counters<Account> balances) {
    return new ExitProofWriter(replay, balances);
  }

  /**
   * Proves the state at a bridge's anchor, which {@link #write} reads from L1.
   *
   * @param providers JSON-RPC endpoints of L1, used for failover
   * @throws IllegalArgumentException if the address or a URL is malformed
   */
  public ExitProofWriter bridge(String address, List<URI> providers) {
    return bridge(address, L1Client.opener(providers));
  }

  /** Like {@link #bridge(String, List)}, over a shared connection. */
  public ExitProofWriter bridge(String address, L1Connection connection) {
    return bridge(address, () -> L1Client.borrow(connection));
  }

  private ExitProofWriter bridge(String address, Supplier<L1Client> connect) {
    EthereumAddress bridge = EthereumAddress.parse("the bridge", address);
    anchor =
        () -> {
          try (L1Client l1 = connect.get()) {
            Genesis genesis = replay.genesis();
            return l1.fromOne(provider -> {
              ParentChain.requireNamedBy(provider, genesis);
              return read(new StateBridgeContract(provider, bridge), genesis);
            });
          }
        };
    return this;
  }

  private Anchor read(StateBridgeContract bridge, Genesis genesis) throws IOException {
    StateBridgeContract.Terms terms = bridge.terms();
    Bytes table =
        terms
            .exit()
            .orElseThrow(
                () -> refusal(bridge, "has no exit, so no proof can take a balance out of it"))
            .balances();
    if (!terms.genesis().equals(genesis.hash())) {
      throw refusal(
          bridge,
          "belongs to genesis %s, but the source has %s: check both"
              .formatted(terms.genesis(), genesis.hash()));
    }
    if (!table.equals(balances.storePrefix())) {
      throw refusal(
          bridge,
          "pays from another table than '%s': name the one that it was deployed with"
              .formatted(balances.name()));
    }
    // Each call may see a later L1 block. A frozen anchor is fixed, and any other only rises.
    boolean isFrozen = bridge.isFrozen();
    long height = bridge.anchorHeight();
    if (height == 0) {
      throw refusal(bridge, "has not opened, so there is nothing to prove");
    }
    Hash state = bridge.anchor();
    if (bridge.anchorHeight() != height) {
      throw refusal(bridge, "has just confirmed another state: try again");
    }
    return new Anchor(
        bridge.chainId().orElseThrow(), new BlockHeight(height), Optional.of(state), isFrozen);
  }

  private static HotShotException refusal(StateBridgeContract bridge, String why) {
    return new HotShotException("the bridge " + bridge.address() + " " + why);
  }

  /** Proves the state at a height without asking L1, so that nothing shows it to be the anchor. */
  public ExitProofWriter at(BlockHeight height, long l1ChainId) {
    Objects.requireNonNull(height, "height");
    anchor = () -> new Anchor(l1ChainId, height, Optional.empty(), false);
    return this;
  }

  /** Sets the receiver of progress reports, also for the replay. */
  public ExitProofWriter progress(Progress receiver) {
    replay.progress(receiver);
    progress = receiver;
    return this;
  }

  /**
   * Rebuilds the anchor's state on this thread, and writes a file for each address. It writes
   * {@code index.json} last, so a directory without that file is incomplete.
   *
   * @param scratch an empty backend, which this method closes. With a database, the heap that is
   *     needed does not depend on the size of the state
   * @param directory a new or empty directory
   * @throws IllegalStateException if neither a bridge nor a height is set
   * @throws HotShotException if the bridge has no exit or another table, or the source does not
   *     lead to the anchor's state. Nothing is written then
   * @throws IOException if the provider fails, or the directory is not empty or cannot be written
   */
  public Summary write(StateBackend scratch, Path directory) throws IOException {
    Anchor wanted;
    try {
      if (anchor == null) {
        throw new IllegalStateException("call bridge or at before write");
      }
      ExitProofFiles.requireEmpty(directory);
      wanted = anchor.read();
    } catch (IOException | RuntimeException e) {
      scratch.close();
      throw e;
    }
    try {
      return replay.read(wanted.height(), scratch, state -> write(state, wanted, directory));
    } catch (UncheckedIOException e) {
      throw new IOException(
          "cannot write the proofs: %s. Delete %s, and try again"
              .formatted(FailureText.describe(e.getCause()), directory),
          e);
    }
  }

  private Summary write(StateView state, Anchor wanted, Path directory) {
    ProvableState proofs = new ProvableState(state);
    Hash found = proofs.commitment();
    if (wanted.state().filter(it -> !it.equals(found)).isPresent()) {
      throw new HotShotException(
          ("the state at height %s is %s, but the bridge's anchor is %s: the source has another chain"
                  + " than the one that was settled. Use another node's data")
              .formatted(wanted.height(), found, wanted.state().get()));
    }
    Bytes bridge =
        state
            .l1Position()
            .map(L1Position::inbox)
            .orElseThrow(() ->
                new HotShotException(
                    "the chain follows no bridge at height %s, so that is not the anchor's height"
                        .formatted(wanted.height())));
    try {
      var files = new ExitProofFiles(directory, state.height(), proofs, progress);
      files.writeBalances(state, balances);
      files.writeOtherRecipients();
      files.writeIndex(wanted.l1ChainId(), bridge);
      return new Summary(
          state.height(),
          found,
          wanted.isFrozen(),
          files.accounts(),
          files.provedGwei(),
          state.bridgedGwei(),
          files.unprovedRows());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
