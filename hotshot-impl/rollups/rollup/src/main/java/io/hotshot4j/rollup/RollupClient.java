package io.hotshot4j.rollup;

import io.hotshot4j.api.crypto.Signer;
import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.api.types.Membership;
import io.hotshot4j.api.types.PublicKey;
import io.hotshot4j.api.types.Signature;
import io.hotshot4j.api.types.Statement;
import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.crypto.Ed25519;
import io.hotshot4j.ethereum.PaymentOptions;
import io.hotshot4j.ethereum.internal.http.Http;
import io.hotshot4j.ethereum.internal.l1.Payer;
import io.hotshot4j.ethereum.internal.l1.PaymentRunner;
import io.hotshot4j.ethereum.internal.shared.Ed25519Only;
import io.hotshot4j.ethereum.internal.types.EthereumAddress;
import io.hotshot4j.ethereum.internal.types.EthereumKey;
import io.hotshot4j.l1.Claim;
import io.hotshot4j.l1.internal.Recipients;
import io.hotshot4j.light.CertifiedStateProof;
import io.hotshot4j.light.Checkpoint;
import io.hotshot4j.light.FinalityVerifier;
import io.hotshot4j.state.machine.Event;
import io.hotshot4j.state.request.Applied;
import io.hotshot4j.state.request.Request;
import io.hotshot4j.state.request.RequestException;
import io.hotshot4j.state.typed.Account;
import io.hotshot4j.state.typed.Codec;
import io.hotshot4j.support.internal.json.Json;
import io.hotshot4j.support.internal.time.Scheduler;
import java.io.IOException;
import java.net.URI;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiPredicate;

/**
 * A wallet that uses a rollup through the HTTP API of its nodes. If a node fails, or its proof does
 * not verify, the client asks the next. It also switches away from a node that is slow, and logs
 * each switch through SLF4J. Methods block, and throw a {@link RequestException} that names each
 * node's problem if none succeeds. Without a {@linkplain Builder#bridge bridge}, it needs no L1,
 * and so also serves a network that has none. Thread-safe.
 */
public final class RollupClient implements AutoCloseable {
  private static final Duration LIFETIME = Duration.ofMinutes(10);
  private static final int SIGNATURE_BYTES = 64;

  private final Genesis genesis;
  private final Optional<Signer> signer;
  private final Optional<Bytes> secret;
  private final Agreement agreement;
  private final Duration maxProofAge;
  private final FinalityVerifier verifier;
  private final Optional<L1Wallet> wallet;
  private final NodeRotation nodes;
  private final CallAccounts accounts;
  private final SecureRandom sequences = new SecureRandom();

  /**
   * The highest height that a proof has shown, below which reads are refused. A height that a node
   * merely reports does not raise it, since a false one could block all later reads.
   */
  private final AtomicLong provenHeight = new AtomicLong();

  /**
   * A key's value in the state after a final block.
   *
   * @param value empty if the key is absent
   */
  public record Proven(Optional<Bytes> value, Block block) {}

  private RollupClient(Builder from) {
    genesis = from.genesis;
    signer = from.signer;
    secret = from.secret;
    agreement = from.agreement;
    maxProofAge = from.maxProofAge;
    verifier =
        from.checkpoint
            .map(it -> new FinalityVerifier(from.genesis, Ed25519.quorumScheme(), it))
            .orElseGet(() -> new FinalityVerifier(from.genesis, Ed25519.quorumScheme()));
    wallet =
        from.bridge.map(it ->
            L1Wallet.connect(
                from.providers,
                it.toString(),
                required(from.secret, "account").toHex(),
                from.payments));
    nodes = new NodeRotation(from.nodes, from.perAttempt, from.total, from.time);
    nodes.tokens.putAll(from.tokens);
    accounts = new CallAccounts(nodes, wallet);
  }

  /**
   * Starts to configure a client.
   *
   * @param genesis from a source that you trust
   * @param nodes their base URLs, without {@code /v0}
   */
  public static Builder builder(Genesis genesis, List<URI> nodes) {
    return new Builder(genesis, nodes);
  }

  private static <T> T required(Optional<T> setting, String name) {
    return setting.orElseThrow(
        () -> new IllegalStateException("this needs RollupClient.Builder." + name));
  }

  /**
   * Returns the identity under which the state machine sees this client's calls: the signer's
   * public key, or else the Ethereum account's address.
   */
  public PublicKey client() {
    return signer
        .map(Signer::publicKey)
        .orElseGet(() ->
            new PublicKey(EthereumKey.of(required(secret, "account or signer")).address().bytes()));
  }

  /**
   * Signs a call of the state machine, and returns it as a request that expires in 10 minutes.
   * {@link Request} can sign binary calls, and with other expiries.
   *
   * @throws IllegalArgumentException if it is a typed call with an account that {@link
   *     #checkAccount} refuses. L1 is asked for at most 3 s, and skipped if it does not answer
   */
  public Request sign(String call) {
    accounts.check(call);
    return signUnchecked(call);
  }

  /** Like {@link #sign}, for a call that may name any account, for example to burn a token. */
  public Request signUnchecked(String call) {
    long sequence = sequences.nextLong();
    Instant expiry = Instant.ofEpochMilli(nodes.time.currentTimeMillis()).plus(LIFETIME);
    return signer.isPresent()
        ? Request.sign(genesis, signer.get(), sequence, expiry, Transaction.ofUtf8(call))
        : Request.signEthereum(
            genesis, required(secret, "account or signer"), sequence, expiry, call);
  }

  /**
   * Sends a request to one node after another until its outcome is known. The request runs at most
   * once. Outcomes have no proof: see {@link Builder#agreeingNodes}.
   *
   * @return the result as JSON, except that a string or a 64-bit number has no quotes
   * @throws RequestException if it has failed, or is still {@linkplain RequestException#isInDoubt
   *     in doubt}. In that case, and after an interrupt, pass the same request again before it
   *     expires. Do not sign the call again: both could run
   */
  public Applied<String> execute(Request request) throws InterruptedException {
    return new Submission(nodes, request, agreement).run();
  }

  /**
   * Decodes the result from {@link #execute} as the given type.
   *
   * @throws IllegalArgumentException if it has another type
   */
  public static <R> R result(Applied<String> done, Class<R> type) {
    Codec<R> codec = Codec.of(type);
    boolean isUnquoted =
        !type.isRecord() && !type.isInterface() && type != Boolean.class && type != boolean.class;
    return codec.decode(
        Bytes.ofUtf8(
            Answers.canonical(isUnquoted ? done.result() : Json.parseStrictly(done.result()))));
  }

  /**
   * Returns a reader of the state machine's tables, queries and past calls.
   *
   * @param atLeast the height of your last call, to read its writes, or {@link BlockHeight#GENESIS}
   */
  public RollupReader reader(BlockHeight atLeast) {
    return new RollupReader(this, nodes, agreement, atLeast);
  }

  /**
   * Reads a key of the state, and verifies its proof. An honest node's answer reflects every
   * confirmed write. The client rejects a state that is older than {@link Builder#maxProofAge}, or
   * than one that it has already returned.
   */
  public Proven prove(Bytes key) throws InterruptedException {
    return prove(key, provenHeight.get(), "linearizable");
  }

  /**
   * Like {@link #prove(Bytes)}, for any state from a height on, such as the height of your last
   * call. The node need not wait for a new block.
   */
  public Proven prove(Bytes key, BlockHeight atLeast) throws InterruptedException {
    long least = Math.max(Math.max(1, atLeast.value()), provenHeight.get());
    return prove(key, least, "at_least:" + least);
  }

  private Proven prove(Bytes key, long least, String consistency) throws InterruptedException {
    String path = "/v0/proof?key=0x" + key.toHex() + "&consistency=" + consistency + "&epoch=";
    return nodes.first(
        false,
        node -> {
          Json response = nodes.get(node, path + verifier.epochs().latest().epoch().value());
          var proof = CertifiedStateProof.decode(response.field("proof").bytes());
          Optional<Bytes> value = proof.verify(verifier, key);
          requireRecent(proof.block(), least);
          provenHeight.accumulateAndGet(proof.block().height().value(), Math::max);
          return new Proven(value, proof.block());
        });
  }

  private void requireRecent(Block block, long least) throws IOException {
    if (block.height().value() < least) {
      throw new IOException("the proof is for height " + block.height() + ", below " + least);
    }
    Duration age =
        Duration.ofMillis(nodes.time.currentTimeMillis() - block.header().timestampMillis());
    if (age.compareTo(maxProofAge) > 0) {
      throw new IOException(
          "the proof is %d s old by this machine's clock, and the limit is %d s"
              .formatted(age.toSeconds(), maxProofAge.toSeconds()));
    }
  }

  /**
   * Passes each block that has events to a handler, once and in order, until the handler returns
   * false. Events have no proof, so the node is trusted. An interrupt or {@link #close} takes
   * effect within 15 s.
   */
  public void follow(BlockHeight from, BiPredicate<BlockHeight, List<Event>> handler)
      throws InterruptedException {
    new EventStream(nodes, from, handler).run();
  }

  /**
   * Checks that {@linkplain Builder#agreeingNodes enough nodes} use the configured bridge contract
   * and accept this client's kind of key, and that fewer nodes deny using it. Then {@linkplain
   * L1Wallet#verify(Membership) verifies the bridge} with the members of a proven epoch.
   *
   * @throws IOException if the bridge is not this network's, or the providers fail
   */
  public void verifyBridge() throws IOException, InterruptedException {
    L1Wallet l1 = required(wallet, "bridge");
    Set<URI> following = new HashSet<>();
    Set<URI> denying = new HashSet<>();
    nodes.first(
        false,
        node -> {
          Json info = nodes.get(node, "/v0/info");
          if (info.field("bridge").isNull()
              || !info.field("bridge").bytes().equals(l1.bridge().bytes())) {
            denying.add(node);
            throw new IOException("the node does not follow the bridge " + l1.bridge());
          }
          if (signer.isEmpty() && info.field("rules").integer() < 3) {
            throw new IOException(
                "an Ethereum account cannot use its deposit before state rules version 3");
          }
          following.add(node);
          denying.remove(node);
          if (following.size() < agreement.onSuccess() || following.size() <= denying.size()) {
            throw new NodeRotation.Unconfirmed(
                "too few other nodes follow the bridge " + l1.bridge());
          }
          return info;
        });
    prove(Bytes.ofLong(0)); // Proving any key fetches the epochs, and shows the chain is alive.
    l1.verifyWithAny(verifier.epochs());
  }

  /**
   * Checks the recipient of a withdrawal, and throws if the ether would be lost there: at address
   * zero, a precompiled contract, the bridge, its light client, their staking contract, or any
   * contract that refuses ether. Pass each recipient through this before you {@link #sign} the
   * call. It needs {@link Builder#bridge}, and later releases may refuse more.
   *
   * @return the address in lowercase, as calls have it
   * @throws IllegalArgumentException with the reason, if the address is refused or malformed
   * @throws IOException if the providers fail
   */
  public String checkRecipient(String address) throws IOException {
    EthereumAddress to = EthereumAddress.parse("the recipient", address);
    required(wallet, "bridge").recipients().requirePayable(to);
    return "0x" + to.bytes().toHex();
  }

  /**
   * Parses an account that a call would credit, as {@link Account#checked} does. With {@link
   * Builder#bridge}, it also refuses the rollup's contracts, and any that refuses ether.
   *
   * @throws IllegalArgumentException with the reason
   * @throws IOException if the providers fail
   */
  public Account checkAccount(String text) throws IOException {
    Account account = Account.checked(text);
    Bytes bytes = account.bytes();
    if (wallet.isPresent() && bytes.length() == EthereumAddress.LENGTH) {
      wallet.get().recipients().requireAccount(new EthereumAddress(bytes));
    }
    return account;
  }

  private void checkBeneficiary(Bytes data) throws IOException {
    if (data.equals(client().encoded())) {
      signer.ifPresent(this::requireSigns);
    } else if (data.length() == EthereumAddress.LENGTH || Recipients.isPadded(data)) {
      checkAccount("0x" + data.toHex());
      if (required(wallet, "bridge").recipients().isContract(new EthereumAddress(data))) {
        throw new IllegalArgumentException(
            "this account is a contract, which cannot sign, and can spend only through calls from"
                + " L1. If the chain runs those and the contract makes them, deposit with L1Wallet");
      }
    }
  }

  /**
   * Throws unless the signer's signatures verify under its public key. The test request has
   * expired, and so can never run. Its encoding ends with the signature.
   */
  private void requireSigns(Signer key) {
    Request test = Request.sign(genesis, key, 0, Instant.EPOCH, Transaction.ofUtf8("test"));
    var signature =
        new Signature(
            test.encoded().slice(test.encoded().length() - SIGNATURE_BYTES, SIGNATURE_BYTES));
    if (!Ed25519.verifier()
        .verify(key.publicKey(), Statement.request(genesis.domain(), test.id()), signature)) {
      throw new IllegalStateException(
          "the signer does not sign for its Ed25519 key, so it could not spend a deposit");
    }
  }

  /**
   * Deposits into this client's own account: calls {@link #deposit(long, Bytes)} with {@link
   * #client} as the data.
   */
  public long deposit(long gwei) throws IOException, InterruptedException {
    return deposit(gwei, client().encoded());
  }

  /**
   * Deposits ether into the bridge: calls {@link #verifyBridge}, and then {@link L1Wallet#deposit},
   * whose rules for retries apply. Once L1 has finalized the deposit, returns the index of its
   * message, for {@link RollupReader#deposit}.
   *
   * @throws IllegalArgumentException if the data is an address that could not spend the deposit, or
   *     a contract, which can only with calls from L1. {@link L1Wallet} sends any data
   */
  public long deposit(long gwei, Bytes data) throws IOException, InterruptedException {
    return checkedDeposit(gwei, data, "");
  }

  /**
   * Like {@link #deposit(long, Bytes)}, but all calls with one id make one deposit, and return its
   * index, also after a success or a crash.
   *
   * @param data {@code client().encoded()} for this client's own account
   * @param id 1 to 256 characters, such as an order's number. Its hash may become public on L1
   * @throws IllegalArgumentException also if the id has been used with other arguments
   * @throws IllegalStateException if there is no {@linkplain Builder#payments journal}
   */
  public long deposit(long gwei, Bytes data, String id) throws IOException, InterruptedException {
    return checkedDeposit(gwei, data, PaymentRunner.requireId(id));
  }

  /**
   * Verifies the bridge, the chain and the beneficiary each time that the deposit would be sent.
   * One that L1 already has is resumed without them, so that its outcome is always reported.
   */
  private long checkedDeposit(long gwei, Bytes data, String id)
      throws IOException, InterruptedException {
    return required(wallet, "bridge")
        .deposits()
        .make(
            gwei,
            data,
            id,
            () -> {
              verifyBridge();
              checkBeneficiary(data);
            });
  }

  /**
   * Returns whether a node says that the deposit with this index has been credited or refunded. If
   * the node in use denies it, one other node is asked, a different one each time.
   */
  public boolean isDelivered(long index) throws InterruptedException {
    NodeRotation.Attempt<Boolean> question =
        node ->
            index < NodeRotation.number(nodes.get(node, "/v0/info").field("l1_messages").text());
    return nodes.first(false, question) || nodes.other(question).orElse(false);
  }

  /**
   * Returns the account's withdrawals and refunds that the bridge would pay now, or has paid in a
   * block that is not final yet. It asks every node once, so that none can hide a claim. Anyone can
   * withdraw to the account, so a claim may be worth less than its gas.
   *
   * @param fromIndex skips earlier withdrawals, each of which costs requests to L1
   * @throws IOException if the providers fail
   */
  public List<Claim> unpaidClaims(long fromIndex) throws IOException, InterruptedException {
    return new ClaimSearch(nodes, required(wallet, "bridge")).unpaid(fromIndex);
  }

  /**
   * Has the bridge pay out a withdrawal, as {@link L1Wallet#claim} does. Returns false if an
   * earlier call or somebody else has had it paid.
   */
  public boolean claim(Claim claim) throws IOException, InterruptedException {
    return required(wallet, "bridge").claim(claim);
  }

  /** Closes the connections. A request or transaction that has been sent may still take effect. */
  @Override
  public void close() {
    nodes.close();
    wallet.ifPresent(L1Wallet::close);
  }

  /**
   * Configures a client. One without a key can only read, and send requests that others have
   * signed.
   */
  public static final class Builder {
    Scheduler time = Scheduler.SYSTEM;
    private final Genesis genesis;
    private final List<URI> nodes;
    private Optional<Signer> signer = Optional.empty();
    private Optional<Bytes> secret = Optional.empty();
    private Optional<EthereumAddress> bridge = Optional.empty();
    private List<URI> providers = List.of();
    private PaymentOptions payments = PaymentOptions.defaults();
    private Optional<Checkpoint> checkpoint = Optional.empty();
    private final Map<URI, String> tokens = new HashMap<>();
    private Agreement agreement;
    private Duration maxProofAge = Duration.ofMinutes(2);
    private Duration perAttempt = Duration.ofSeconds(15);
    private Duration total = Duration.ofMinutes(1);

    private Builder(Genesis genesis, List<URI> nodes) {
      if (nodes.isEmpty()
          || !nodes.stream()
              .allMatch(it -> Http.hasHost(it) && it.toString().matches("(?i)https?://[^?#@]+"))) {
        throw new IllegalArgumentException(
            "give one or more nodes as http:// or https:// URLs, without a user or a query");
      }
      Ed25519Only.require("a rollup", genesis, IllegalArgumentException::new);
      this.genesis = genesis;
      this.nodes = nodes.stream().distinct().toList();
      this.agreement = Agreement.among(this.nodes.size());
    }

    /**
     * Sets the Ethereum account that signs calls, deposits and claims.
     *
     * @param key a private key in hex, or a mnemonic, whose first account is used
     */
    public Builder account(String key) {
      secret = Optional.of(Payer.of(key).requireSecret());
      return this;
    }

    /** Signs calls with an Ed25519 key instead of the Ethereum {@link #account}. */
    public Builder signer(Signer key) {
      signer = Optional.of(key);
      return this;
    }

    /**
     * Sets the bridge contract and the L1 providers, which enables deposits and claims. Those also
     * need an {@link #account}. Take the address from a source that you trust.
     */
    public Builder bridge(String address, List<URI> l1Providers) {
      bridge = Optional.of(EthereumAddress.parse("the bridge", address));
      providers = List.copyOf(l1Providers);
      return this;
    }

    /**
     * Sets the journal (a file that records payments across crashes) and the limit on the gas price
     * for deposits and claims. By default there is no journal, so only this client can resume its
     * payments, and deposits cannot have ids.
     */
    public Builder payments(PaymentOptions options) {
      payments = Objects.requireNonNull(options, "options");
      return this;
    }

    /**
     * Sets the bearer token with which one of the nodes takes requests. No other node gets it.
     *
     * @throws IllegalArgumentException if the node's URL is neither HTTPS nor on loopback
     */
    public Builder token(URI node, String token) {
      Http.requireSafeForToken(List.of(node), "RollupClient.Builder.plainTextToken");
      return plainTextToken(node, token);
    }

    /**
     * Like {@link #token}, but also sends the token over plain HTTP to another machine. Anyone on
     * the path can read it.
     */
    public Builder plainTextToken(URI node, String token) {
      if (!nodes.contains(node) || !token.matches("[!-~]+")) {
        throw new IllegalArgumentException(
            "a token must be for one of the client's nodes, in printable ASCII without spaces");
      }
      tokens.put(node, token);
      return this;
    }

    /**
     * Sets a trusted checkpoint, so that the client accepts no proof signed by an earlier
     * committee.
     */
    public Builder checkpoint(Checkpoint trusted) {
      checkpoint = Optional.of(trusted);
      return this;
    }

    /**
     * Sets how many nodes must report the same outcome of a request. Choose one more than may lie,
     * because a false refusal makes you sign the call again. If too few report the same result, the
     * outcome has none.
     *
     * <p>By default, a third of the nodes must agree on a success and its height. If too few of
     * them report the same result, the first gives it. A failure also needs at least two, unless
     * there is only one.
     */
    public Builder agreeingNodes(int count) {
      if (count < 1 || count > nodes.size()) {
        throw new IllegalArgumentException(
            "1 to " + nodes.size() + " nodes can agree, not " + count);
      }
      agreement = Agreement.of(count);
      return this;
    }

    /**
     * Sets the greatest age of a block whose proof the client accepts; 2 minutes by default. An
     * idle network makes a block every 30 s.
     */
    public Builder maxProofAge(Duration age) {
      maxProofAge = positive(age);
      return this;
    }

    /**
     * Sets the timeout for one node's response, and the time after which no new pass over the nodes
     * begins; 15 s and 1 minute by default. The client switches away from a node that takes over a
     * third of the first timeout.
     */
    public Builder timeouts(Duration ofAttempt, Duration ofRetries) {
      perAttempt = positive(ofAttempt);
      total = positive(ofRetries);
      return this;
    }

    private static Duration positive(Duration time) {
      if (time.isNegative() || time.isZero()) {
        throw new IllegalArgumentException("a time limit must be positive, not " + time);
      }
      return time;
    }

    /** Returns the client, without a request to a node or a provider. */
    public RollupClient build() {
      return new RollupClient(this);
    }
  }
}
