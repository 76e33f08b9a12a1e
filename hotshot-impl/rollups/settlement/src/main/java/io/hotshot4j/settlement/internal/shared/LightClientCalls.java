package io.hotshot4j.settlement.internal.shared;

import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.EpochHistory;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.ethereum.L1Connection;
import io.hotshot4j.ethereum.internal.l1.Batches;
import io.hotshot4j.ethereum.internal.l1.L1Client;
import io.hotshot4j.ethereum.internal.types.EthereumAddress;
import io.hotshot4j.settlement.LightClient;
import io.hotshot4j.settlement.internal.l1.Comparison;
import io.hotshot4j.settlement.internal.l1.Confirmations;
import io.hotshot4j.settlement.internal.l1.EpochEnds;
import io.hotshot4j.settlement.internal.l1.HttpCertificates;
import io.hotshot4j.settlement.internal.l1.KnownLightClients;
import io.hotshot4j.settlement.internal.l1.LightClientContract;
import io.hotshot4j.settlement.internal.signing.SigningTarget;
import java.io.IOException;
import java.net.URI;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.LongFunction;
import java.util.function.Supplier;

/**
 * Builds the calls that keep the light client and inbox contracts on L1 up to date, for a program
 * that is not a node and sends its own L1 transactions, such as a rollup's batch writer. It
 * collects the members' signatures from the HTTP API of sequencers, none of which it trusts. Not
 * thread-safe.
 */
public final class LightClientCalls implements AutoCloseable {
  private final Hash genesis;
  private final L1Client l1;
  private final HttpCertificates certificates;
  private final EpochEnds ends;
  private final Optional<SigningTarget> signingTarget;
  private final Confirmations.Chain chain;
  private final Supplier<EpochHistory> epochs;
  private final KnownLightClients known = new KnownLightClients();

  /**
   * For each inbox contract, the object that builds its {@code confirm} calls. It is kept so that
   * an unfinished search through the blocks can resume.
   */
  private final Map<EthereumAddress, Confirmations> inboxes = new HashMap<>();

  /**
   * Creates an instance without sending a request. {@code HotShotClient} has methods for {@code
   * epochs}, {@code blocks} and {@code paths}, whose exceptions are passed on.
   *
   * @param epochs fetches the verified epochs
   * @param blocks gives the decided block at a height
   * @param paths gives the audit path from a block to the root in a later one
   * @param sequencers gives API URLs, which must include a quorum of the current members
   * @param connection the connection to L1, which stays open
   */
  public LightClientCalls(
      Genesis genesis,
      Supplier<EpochHistory> epochs,
      LongFunction<Block> blocks,
      BiFunction<Block, Block, List<Hash>> paths,
      Supplier<List<URI>> sequencers,
      L1Connection connection) {
    this.genesis = genesis.hash();
    this.epochs = epochs;
    signingTarget =
        Optional.of(new SigningTarget()).filter(_ -> genesis.availability().isDispersed());
    l1 = L1Client.borrow(connection);
    certificates = new HttpCertificates(genesis, sequencers);
    ends = new EpochEnds(epochs, certificates);
    chain =
        new Confirmations.Chain() {
          @Override
          public Block block(long height) {
            return blocks.apply(height);
          }

          @Override
          public List<Hash> path(long height, long until) {
            return paths.apply(block(height), block(until));
          }
        };
  }

  /**
   * Returns the data of the next {@code update} call that advances a light client towards a height,
   * or empty if it is there. If the light client's epoch has ended, the call posts that epoch's
   * last block, whatever the height. With a data availability committee, it may post a height that
   * was requested earlier, because members then sign with a delay.
   *
   * @param height a decided height, or 0 to post only the last blocks of epochs
   * @throws IOException if L1 cannot be read, too few members sign, or the light client's state is
   *     not in the sequencers' chain
   */
  public Optional<Bytes> update(String lightClient, long height)
      throws IOException, InterruptedException {
    LightClientContract contract = new LightClientContract(l1, EthereumAddress.parse(lightClient));
    Optional<Batches.Batch> call =
        ends.next(
            contract,
            newest ->
                height > newest && signingTarget.isPresent()
                    ? signingTarget.get().next(newest, height)
                    : height);
    long decided = call.isPresent() ? Math.max(height, call.get().stateHeight()) : height;
    if (decided > 0) {
      LightClientContract.Newest state = contract.requireNewest("latest");
      if (state.height() > decided && block(state.height()).isPresent()) {
        decided = state.height();
      }
      long now = l1.scheduler().currentTimeMillis();
      new Comparison(genesis, decided, this::block, _ -> Optional.empty(), known, now)
          .requireBeforePosting(contract, state);
    }
    return call.map(Batches.Batch::call);
  }

  private Optional<Block> block(long height) {
    try {
      return Optional.of(chain.block(height));
    } catch (IOException | RuntimeException _) {
      // Failure policy: the block counts as pruned only if the sequencers answer at all.
      var _ = epochs.get();
      return Optional.empty();
    }
  }

  /**
   * Returns the data of a {@code confirm} call, which proves to an inbox contract that the chain
   * has delivered its messages. Empty unless one is due, as {@link LightClient.Builder#inbox}
   * describes.
   *
   * @throws IOException if L1 cannot be read, a block or path is false, or the inbox is overdue and
   *     nothing can be confirmed
   */
  public Optional<Bytes> confirm(String inbox) throws IOException {
    return inboxes
        .computeIfAbsent(
            EthereumAddress.parse(inbox),
            at -> new Confirmations(at, genesis, chain, l1.scheduler()))
        .next(l1);
  }

  @Override
  public void close() {
    certificates.close();
    l1.close();
  }
}
