package io.hotshot4j.settlement;

import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Membership;
import io.hotshot4j.settlement.internal.l1.Committees;
import io.hotshot4j.settlement.internal.l1.Confirmations;
import io.hotshot4j.settlement.internal.l1.ContractCode;
import io.hotshot4j.settlement.internal.l1.HttpCertificates;
import io.hotshot4j.settlement.internal.l1.SettledHeights;
import io.hotshot4j.settlement.internal.l1.StateUpdates;
import io.hotshot4j.settlement.internal.signing.OwnChain;
import io.hotshot4j.support.internal.ethereum.EthereumAddress;
import io.hotshot4j.support.internal.ethereum.EthereumKey;
import io.hotshot4j.support.internal.http.Http;
import io.hotshot4j.support.internal.http.JsonRpc;
import io.hotshot4j.support.internal.http.Rpc;
import io.hotshot4j.support.internal.l1.Account;
import io.hotshot4j.support.internal.l1.BatchWriter;
import io.hotshot4j.support.internal.l1.Deployer;
import io.hotshot4j.support.internal.l1.FinalityPoller;
import io.hotshot4j.support.internal.l1.WriterSettings;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Follows the network's light client contract on L1 and, with a payer, posts finalized states to
 * it. Failures are logged, shown in {@link #problem} or the {@link #writer}'s status, and retried;
 * none reaches the node. Messages contain neither the payer's secret nor more of a URL than its
 * host and port. Thread-safe.
 */
public final class LightClient implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(LightClient.class);

  private final FinalityPoller follower;
  private final Optional<HttpCertificates> sequencers;
  private final Optional<BatchWriter> writer;

  /**
   * The progress of the writer.
   *
   * @param height the contract's height in the latest L1 block; 0 if unknown
   * @param states the states that it has posted since its start
   * @param gasLastDay the gas of the last 24 hours, which counts against the daily limit
   * @param problem why it cannot post states or confirm the inbox, if it cannot
   */
  public record WriterStatus(long height, long states, long gasLastDay, Optional<String> problem) {}

  private LightClient(Builder builder, Settlement settlement) {
    Genesis genesis = settlement.exchange().chain().epochs().latest().genesis();
    WriterSettings l1 = builder.settings();
    SettledHeights heights =
        new SettledHeights(
            l1.contract(), () -> settlement.exchange().requireRunning().chain(), builder.onSettled);
    follower = new FinalityPoller(l1.providers(), l1.interval(), heights);
    sequencers = builder.sequencers.map(urls -> new HttpCertificates(genesis, urls));
    StateUpdates updates = new StateUpdates(settlement::exchange, sequencers);
    writer = builder.payer.map(key -> new BatchWriter(l1, l1.account(key), updates));
    builder
        .inbox
        .map(inbox -> new Confirmations(inbox, genesis.hash(), settlement.blocks()))
        .ifPresent(confirmations -> writer.ifPresent(it -> it.confirming(confirmations)));
    LOG.info("following the light client {} on L1", l1.contract());
    follower.start();
    writer.ifPresent(BatchWriter::start);
  }

  /**
   * Deploys a contract that starts with the network's first members, and waits until it is mined.
   *
   * @param payer as for {@link Builder#payer}
   * @return the contract's address
   * @throws IllegalArgumentException if too few members have addresses in the genesis
   */
  public static String deploy(URI provider, String payer, Genesis genesis)
      throws IOException, InterruptedException {
    Membership first = Membership.of(genesis);
    return deploy(provider, payer, first, Committees.hashOf(first));
  }

  /**
   * Deploys a contract that starts in the current epoch of a running node, and so trusts no former
   * member. Otherwise like {@link #deploy(URI, String, Genesis)}.
   */
  public static String deploy(URI provider, String payer, Settlement node)
      throws IOException, InterruptedException {
    OwnChain chain = node.exchange().requireRunning().chain();
    Membership current = chain.epochs().latest();
    Hash committee = Committees.hashOf(chain.committee(current.epoch()), current.epoch());
    return deploy(provider, payer, current, committee);
  }

  private static String deploy(URI provider, String payer, Membership first, Hash committee)
      throws IOException, InterruptedException {
    try (Http http = new Http("hotshot-l1-deploy-http", JsonRpc.MAX_RESPONSE_BYTES)) {
      Rpc l1 = new JsonRpc(http, provider, WriterSettings.PATIENCE);
      return ContractCode.lightClient(new Deployer(l1, Account.key(payer)), first, committee)
          .toString();
    }
  }

  /**
   * Returns a builder for the contract at an address.
   *
   * @param providers JSON-RPC URLs of L1, at least one; they are used in rotation
   */
  public static Builder builder(String address, List<URI> providers) {
    return new Builder(EthereumAddress.parse(address), providers);
  }

  /** Returns the contract's height in a finalized L1 block; 0 if unknown. It never decreases. */
  public long settledHeight() {
    return follower.finalizedUntil();
  }

  /** Returns why the contract cannot be read or does not match this node's chain, if that is so. */
  public Optional<String> problem() {
    return unlessEmpty(follower.problem());
  }

  /** Returns the progress of the writer, or empty without a payer. */
  public Optional<WriterStatus> writer() {
    return writer.map(
        it ->
            new WriterStatus(
                it.writtenUntil(),
                it.stateUpdates(),
                it.gasUsedToday(),
                unlessEmpty(it.problem())));
  }

  private static Optional<String> unlessEmpty(String problem) {
    return Optional.of(problem).filter(text -> !text.isEmpty());
  }

  /** Stops the threads. A transaction that has been sent may still be mined. */
  @Override
  public void close() {
    writer.ifPresent(BatchWriter::close);
    sequencers.ifPresent(HttpCertificates::close);
    follower.close();
  }

  /** Configures a light client. Not thread-safe. */
  public static final class Builder {
    private final EthereumAddress address;
    private final List<URI> providers;
    private Optional<EthereumKey> payer = Optional.empty();
    private Optional<EthereumAddress> inbox = Optional.empty();
    private Optional<Supplier<List<URI>>> sequencers = Optional.empty();
    private Duration interval = Duration.ofMinutes(1);
    private long gasPerDay = WriterSettings.GAS_PER_DAY;
    private long maxGasPrice = WriterSettings.MAX_GAS_PRICE;
    private Consumer<BlockHeight> onSettled = height -> {};

    private Builder(EthereumAddress address, List<URI> providers) {
      this.address = address;
      this.providers = List.copyOf(providers);
      require(!providers.isEmpty(), "at least one L1 provider is required");
    }

    /**
     * Makes this node post states. Nothing else may send from the account.
     *
     * @param secret a private key in hex, or a mnemonic, whose first account is used
     */
    public Builder payer(String secret) {
      payer = Optional.of(Account.key(secret));
      return this;
    }

    /**
     * Makes the {@link #payer} also prove to an inbox or bridge which messages the chain has
     * delivered: the first at once, and later ones when half of the contract's window has passed. A
     * bridge accepts deposits only while some node does this. It needs {@link
     * Settlement.Builder#paths}, and does nothing if the inbox has no light client. It does not
     * work for a state machine.
     *
     * @param address the contract's address
     */
    public Builder inbox(String address) {
      inbox = Optional.of(EthereumAddress.parse(address));
      return this;
    }

    /** Sets how often to post a state and to read L1's finality (default 1 minute). */
    public Builder interval(Duration period) {
      require(period.toMillis() > 0, "the interval must be at least 1 ms, not " + period);
      interval = period;
      return this;
    }

    /** Sets the most gas to spend in 24 hours, counted since the start (default 500,000,000). */
    public Builder gasPerDay(long gas) {
      require(gas >= 0, "gasPerDay must be 0 or more, not " + gas);
      gasPerDay = gas;
      return this;
    }

    /** Sets the gas price in wei above which posting waits (default 500 gwei). */
    public Builder maxGasPrice(long wei) {
      require(wei >= 0, "maxGasPrice must be 0 or more, not " + wei);
      maxGasPrice = wei;
      return this;
    }

    /**
     * Sets API URLs of sequencers, which are asked for the signatures that do not arrive over the
     * node's transport. Earlier releases sign only there.
     */
    public Builder sequencers(List<URI> urls) {
      List<URI> copy = List.copyOf(urls);
      sequencers = copy.isEmpty() ? Optional.empty() : Optional.of(() -> copy);
      return this;
    }

    /**
     * Like {@link #sequencers}, for a list that changes, such as the seats of a stake table.
     *
     * @param urls returns the current URLs without blocking; each of them may be called
     */
    public Builder changingSequencers(Supplier<List<URI>> urls) {
      sequencers = Optional.of(urls);
      return this;
    }

    /** Sets a callback for each rise of the {@link #settledHeight}, on the follower's thread. */
    public Builder onSettled(Consumer<BlockHeight> callback) {
      onSettled = Objects.requireNonNull(callback, "callback");
      return this;
    }

    /**
     * Starts the threads, without waiting for L1. They pause while the node is off the network.
     * Close the result before the node.
     *
     * @throws IllegalStateException if the node has not started, or its network has a DA committee
     */
    public LightClient start(Settlement node) {
      return new LightClient(this, node);
    }

    private WriterSettings settings() {
      return new WriterSettings(
          providers, address, interval, WriterSettings.PATIENCE, gasPerDay, maxGasPrice);
    }

    private static void require(boolean condition, String message) {
      if (!condition) {
        throw new IllegalArgumentException(message);
      }
    }
  }
}
