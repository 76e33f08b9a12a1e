package io.hotshot4j.settlement;

import static io.hotshot4j.settlement.StakeChecks.ether;
import static io.hotshot4j.settlement.StakeChecks.require;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Member;
import io.hotshot4j.api.types.PublicKey;
import io.hotshot4j.crypto.Ed25519;
import io.hotshot4j.crypto.KeyPair;
import io.hotshot4j.ethereum.L1Connection;
import io.hotshot4j.ethereum.PaymentOptions;
import io.hotshot4j.ethereum.internal.http.Http;
import io.hotshot4j.ethereum.internal.http.JsonRpc;
import io.hotshot4j.ethereum.internal.l1.L1Client;
import io.hotshot4j.ethereum.internal.l1.ParentChain;
import io.hotshot4j.ethereum.internal.l1.Payer;
import io.hotshot4j.ethereum.internal.l1.Sender;
import io.hotshot4j.ethereum.internal.types.AbiWriter;
import io.hotshot4j.ethereum.internal.types.EthereumAddress;
import io.hotshot4j.ethereum.internal.types.EthereumKey;
import io.hotshot4j.node.members.Members;
import io.hotshot4j.settlement.internal.l1.CommitteeSearch;
import io.hotshot4j.settlement.internal.l1.KnownCommittees;
import io.hotshot4j.settlement.internal.l1.LightClientCheck;
import io.hotshot4j.settlement.internal.l1.Registration;
import io.hotshot4j.settlement.internal.l1.Seal;
import io.hotshot4j.settlement.internal.l1.StakeTableContract;
import io.hotshot4j.support.internal.json.Json;
import java.io.IOException;
import java.math.BigInteger;
import java.net.URI;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * A client of the L1 contract that holds the stakes of a network's members, for stakers and for the
 * admitter (the account that sets their limits). Nodes follow that contract with {@link
 * StakedMembers}.
 *
 * <p>A stake belongs to the account that paid it, and is named by the {@linkplain #addressOf
 * member's address}. Methods that send a transaction wait until it is mined, and those that pay or
 * claim a stake until it is final. If the contract would refuse it, they send nothing and throw an
 * {@link IOException} that says what to do. They wait for the account's other pending transactions,
 * log each hash before sending, and name it in any later exception. Logs and errors contain neither
 * the payer's secret nor more of a URL than its host and port. Not thread-safe.
 */
public final class StakeTable implements AutoCloseable {
  private static final BigInteger GWEI = BigInteger.TEN.pow(9);

  private final Http http;
  private final L1Client provider;
  private final StakeTableContract contract;
  private final StakeTableContract.Terms terms;
  private final Optional<Sender> sender;
  private final KnownCommittees known;

  /**
   * A validator's entry (seat) in the stake table.
   *
   * @param member the member's Ethereum address
   * @param owner the account that has paid the stake
   * @param url the member's API; empty if it has none that is valid
   * @param counts false if members ignore the seat: a signature is invalid, or the key is repeated
   */
  public record Entry(
      PublicKey key, String member, String owner, long gwei, String url, boolean counts) {}

  /**
   * A stake that the contract holds and has not paid back yet.
   *
   * @param owner the account that has paid it
   * @param isSeated false once its validator has left the table or has been outbid
   * @param claimableAt when it can be claimed at the earliest; empty until the first {@linkplain
   *     StakeTable#seal snapshot} without it
   */
  public record Stake(String owner, long gwei, boolean isSeated, Optional<Instant> claimableAt) {}

  /**
   * A seal: a stored snapshot of the table's validator entries, from which the members choose their
   * successors.
   *
   * @param number counts from 1
   * @param members the valid entries, with their stakes in gwei
   */
  public record Sealed(long number, long l1Block, Instant time, List<Member> members) {}

  private StakeTable(Builder builder, L1Client provider, Http http) throws IOException {
    this.http = http;
    this.provider = provider;
    contract = new StakeTableContract(provider, builder.address);
    terms = contract.genuineTerms();
    sender = builder.payer.map(payer -> Sender.wallet(provider, payer, builder.options));
    known = new KnownCommittees(builder.genesis, builder.members, builder.nodes, http);
    Hash expected = builder.genesis.map(Genesis::hash).orElse(terms.genesis());
    require(
        expected.equals(terms.genesis()),
        "the stake table %s belongs to the network with genesis %s, not %s; check its address",
        contract.address(),
        terms.genesis(),
        expected);
  }

  /**
   * Deploys a stake table contract unless it exists, and returns its address, which follows from
   * the arguments.
   *
   * @param payer as for {@link Builder#payer}
   * @param lightClient the address of the light client to which the network's states are posted, or
   *     of a bridge or rollup contract that uses it
   */
  public static String deploy(URI provider, String payer, String lightClient, StakeTerms terms)
      throws IOException, InterruptedException {
    return deploy(Collections.singletonList(provider), payer, lightClient, terms);
  }

  /** Like the other {@code deploy}, with failover among several providers. */
  public static String deploy(
      List<URI> providers, String payer, String lightClient, StakeTerms terms)
      throws IOException, InterruptedException {
    try (L1Client l1 = L1Client.open(providers)) {
      return deploy(l1, payer, lightClient, terms);
    }
  }

  /** Like {@link #deploy(URI, String, String, StakeTerms)}, over a shared connection. */
  public static String deploy(
      L1Connection connection, String payer, String lightClient, StakeTerms terms)
      throws IOException, InterruptedException {
    return deploy(connection, payer, lightClient, terms, PaymentOptions.defaults());
  }

  /** Like {@link #deploy(L1Connection, String, String, StakeTerms)}, with options for paying. */
  public static String deploy(
      L1Connection connection,
      String payer,
      String lightClient,
      StakeTerms terms,
      PaymentOptions options)
      throws IOException, InterruptedException {
    EthereumAddress named = EthereumAddress.parse("the light client", lightClient);
    try (L1Client l1 = L1Client.borrow(connection)) {
      Sender sender = Sender.wallet(l1, Payer.of(payer), options);
      Bytes code =
          StakeTableContract.creation(
              StakeTableContract.lightClientOf(l1, named),
              terms.period(),
              terms.minimumGwei(),
              terms.floorGwei(),
              terms.admitter().map(EthereumAddress::parse).orElse(EthereumAddress.ZERO),
              terms.claimDelay());
      return sender.pay(payment -> StakeTableContract.create(payment, code)).toString();
    }
  }

  /** Returns a builder for a client of the stake table contract at an address. */
  public static Builder builder(String address, URI provider) {
    return builder(address, Collections.singletonList(provider));
  }

  /** Returns a builder for a client that fails over among several providers. */
  public static Builder builder(String address, List<URI> providers) {
    return new Builder(
        EthereumAddress.parse("the stake table", address), () -> L1Client.open(providers));
  }

  /** Like {@link #builder(String, URI)}, over a shared connection. */
  public static Builder builder(String address, L1Connection l1) {
    return new Builder(
        EthereumAddress.parse("the stake table", address), () -> L1Client.borrow(l1));
  }

  /**
   * Returns the Ethereum address that is derived from a member's consensus key. The member signs
   * for L1 contracts with it, and it identifies the member's stake.
   */
  public static String addressOf(KeyPair key) {
    return EthereumKey.ofMember(key::deriveSecret).address().toString();
  }

  /**
   * Returns the Ethereum address for a private key in hex or a mnemonic. For a mnemonic, it is the
   * first account that wallets derive. If earlier releases derived a different account from the
   * same text, a warning names that account, and it is the one that pays if it is in use.
   *
   * @throws IllegalArgumentException also if a mnemonic's words or checksum are wrong
   */
  public static String accountOf(String secret) {
    return Payer.of(secret).requireKey().address().toString();
  }

  /** Returns the contract's fixed settings. */
  public StakeTerms terms() {
    Optional<String> admitter =
        terms.isOpen() ? Optional.empty() : Optional.of(terms.admitter().toString());
    return new StakeTerms(admitter, terms.minimum(), terms.floor(), terms.period(), terms.delay());
  }

  /** Returns the hash of the network's genesis. */
  public Hash genesis() {
    return terms.genesis();
  }

  /** Returns the address of the light client contract from which the table learns the committee. */
  public String lightClient() {
    return terms.lightClient().toString();
  }

  /**
   * Checks that the table's light client belongs to the network, by comparing it with the
   * committees from the builder's genesis, members and nodes. Call it before paying.
   *
   * @return what cannot be verified; empty if the light client is proven to be the network's
   * @throws IOException also if the light client has another committee than the network
   */
  public Optional<String> verifyLightClient() throws IOException {
    return new LightClientCheck(provider, terms.lightClient(), terms.genesis(), known).doubt();
  }

  /** Returns the current validator entries, which the next {@link #seal} would store. */
  public List<Entry> list() throws IOException {
    List<Registration> all = contract.registrations("latest");
    List<Registration> counted = Registration.counted(terms.genesis(), all);
    return all.stream().map(it -> entry(it, counted.contains(it))).toList();
  }

  private static Entry entry(Registration it, boolean counts) {
    String url = it.seat().url();
    return new Entry(
        it.key(), it.member().toString(), it.owner().toString(), it.gwei(), url, counts);
  }

  /** Returns the stake of a member's Ethereum address, or empty if it has none or was paid back. */
  public Optional<Stake> stake(String member) throws IOException {
    EthereumAddress address = EthereumAddress.parse(member);
    StakeTableContract.Stake stake = contract.stakeOf("latest", address);
    if (stake.gwei() == 0) {
      return Optional.empty();
    }
    String owner = stake.owner().toString();
    return Optional.of(
        new Stake(owner, stake.gwei(), !stake.hasLeft(), contract.claimableAt(address)));
  }

  /**
   * Returns the latest snapshot that {@link #seal} has stored, even if its L1 block is not final.
   */
  public Optional<Sealed> lastSeal() throws IOException {
    return contract.lastSeal(genesis()).map(StakeTable::sealed);
  }

  private static Sealed sealed(Seal seal) {
    return new Sealed(
        seal.number(),
        seal.l1Block(),
        seal.time(),
        seal.seats().stream().map(it -> it.seat().member()).toList());
  }

  /**
   * Sets the most that an account may have staked, over all its unclaimed stakes. Only the
   * {@linkplain StakeTerms#admitter admitter} may do this. A lower limit removes no registered
   * validator.
   *
   * @throws IllegalArgumentException if the limit is above {@link StakeTerms#toleratedGwei}
   */
  public void admit(String account, long limitGwei) throws IOException, InterruptedException {
    sendAsAdmitter(admitCall(account, limitGwei, false));
  }

  /**
   * Like {@link #admit}, but with any limit. With a third of {@link StakeTerms#floorGwei}, this
   * account alone could halt the network or take it over, together with a bridge's funds.
   */
  public void admitAcceptingTakeover(String account, long limitGwei)
      throws IOException, InterruptedException {
    sendAsAdmitter(admitCall(account, limitGwei, true));
  }

  /**
   * Returns the data of the call that {@link #admit} or {@link #admitAcceptingTakeover} would send,
   * for an admitter that is a multi-signature wallet. Send it to the table without ether. This
   * needs no payer.
   */
  public Bytes admitCall(String account, long limitGwei, boolean acceptsTakeover)
      throws IOException {
    EthereumAddress owner = EthereumAddress.parse("the account", account);
    if (limitGwei < 0) {
      throw new IllegalArgumentException("the limit must be 0 or more gwei, not " + limitGwei);
    }
    require(!terms.isOpen(), "the table is open, so anyone may register without being admitted");
    long most = terms().toleratedGwei();
    if (limitGwei > most && !acceptsTakeover) {
      throw new IllegalArgumentException(
          ("with a third of the floor of %s, this account alone could halt the network or take it"
                  + " over; set a limit of at most %s, or accept the takeover risk explicitly")
              .formatted(ether(terms.floor()), ether(most)));
    }
    return new AbiWriter().address(owner).number(limitGwei).call("admit(address,uint64)");
  }

  private void sendAsAdmitter(Bytes call) throws IOException, InterruptedException {
    require(
        account().equals(terms.admitter()),
        "only the admitter %s sets limits, and this account is %s; use the admitter's secret",
        terms.admitter(),
        account());
    send(call);
  }

  /**
   * Like {@link #register(KeyPair, long, String)}, but a key that is listed in the table keeps its
   * URL.
   */
  public void register(KeyPair key, long gwei) throws IOException, InterruptedException {
    register(key, gwei, Optional.empty());
  }

  /**
   * Registers a key as a validator, and pays its stake. If the paying account already has a stake
   * for the key, this pays only the difference, replaces the URL, and lists the key again if it has
   * left the table. Repeating a call is therefore safe.
   *
   * @param gwei the whole stake
   * @param url the node's API, which becomes public; empty if it has none
   */
  public void register(KeyPair key, long gwei, String url)
      throws IOException, InterruptedException {
    if (!url.isEmpty() && !Registration.isUrl(url)) {
      throw new IllegalArgumentException(
          "the API URL must be like https://node.example:50000, in at most 128 ASCII characters and"
              + " without user, query or fragment");
    }
    register(key, gwei, Optional.of(url));
  }

  private void register(KeyPair key, long gwei, Optional<String> newUrl)
      throws IOException, InterruptedException {
    if (gwei < terms.minimum() || gwei > Registration.MAX_STAKE) {
      throw new IllegalArgumentException(
          "a stake in this table must be from %s to %s, not %s"
              .formatted(ether(terms.minimum()), ether(Registration.MAX_STAKE), ether(gwei)));
    }
    EthereumKey address = EthereumKey.ofMember(key::deriveSecret);
    // The signature covers the stake's nonce in this block, so an outdated URL is never stored.
    String block = Json.quantity(provider.head());
    StakeTableContract.Stake before = contract.stakeOf(block, address.address());
    List<Registration> seats = contract.registrations(block);
    Optional<Registration> seat =
        seats.stream().filter(it -> it.member().equals(address.address())).findAny();
    String url = newUrl.or(() -> seat.map(it -> it.seat().url())).orElse("");
    if (before.gwei() > 0) {
      checks().requireOwner(address.address(), before);
    }
    require(
        gwei >= before.gwei(),
        "the stake is %s and cannot be lowered; leave, claim it and register again",
        ether(before.gwei()));
    checks().requireAdmitted(gwei - before.gwei());
    if (before.gwei() == 0 || before.hasLeft()) {
      StakeChecks.requireSeat(seats, gwei);
    }
    ParentChain.requireFollowable(provider);
    long chainId = provider.call("eth_chainId").quantity().longValue();
    var scope =
        new Registration.Scope(genesis(), chainId, contract.address(), account(), before.nonce());
    Registration signed =
        Registration.sign(scope, Ed25519.signer(key), key::deriveSecret, gwei, url);
    Bytes call = signed.call(address);
    BigInteger wei = BigInteger.valueOf(gwei - before.gwei()).multiply(GWEI);
    EthereumAddress table = contract.address();
    sender()
        .payFinally(
            "", it -> wei.signum() == 0 ? it.update(table, call) : it.send(table, call, wei));
  }

  /**
   * Removes a member that the paying account has staked for from the table, unless it has left
   * already. The delay before {@link #claim} starts with the next {@link #seal}. Keep the node and
   * its key until the network has removed it and the light client has the last block of its last
   * epoch. Otherwise the light client, and so a bridge, may be stuck for good.
   */
  public void leave(String member) throws IOException, InterruptedException {
    EthereumAddress address = EthereumAddress.parse(member);
    if (!checks().requireOwner(address, contract.stakeOf("latest", address)).hasLeft()) {
      send(new AbiWriter().address(address).call("resign(address)"));
    }
  }

  /**
   * Makes the contract store a snapshot (seal) of its validator entries, from which the members
   * choose their successors. Anyone may do this, once per {@link StakeTerms#period}.
   */
  public Sealed seal() throws IOException, InterruptedException {
    checks().requireReached(contract.nextSeal(), "the table can be sealed again");
    return sender()
        .pay(payment -> {
          payment.update(contract.address(), AbiWriter.selector("seal()"));
          return lastSeal().orElseThrow(() -> new IOException("the provider has no seal yet"));
        });
  }

  /**
   * Has the contract repay the stake of a member that has left to the paying account, and returns
   * the amount in gwei once L1 has finalized that. The call needs the light client's committee,
   * which is taken from the builder's genesis, members or nodes, or else from L1.
   */
  public long claim(String member) throws IOException, InterruptedException {
    EthereumAddress address = EthereumAddress.parse(member);
    StakeTableContract.Stake stake =
        checks().requireOwner(address, contract.stakeOf("latest", address));
    require(stake.hasLeft(), "the stake of %s still has its seat; leave first", address);
    Optional<Instant> due = contract.claimableAt(address);
    if (due.isEmpty()) {
      Instant next = contract.nextSeal();
      throw new IOException(
          "the stake's delay starts with the next seal; seal the table, which anyone can do "
              + (next.isAfter(contract.now()) ? "from " + next : "now"));
    }
    checks().requireReached(due.get(), "the stake can be claimed");
    Instant release = due.get().plus(StakeTableContract.MAX_HOLD);
    Bytes committee = Bytes.EMPTY;
    if (contract.now().isBefore(release)) {
      committee = new CommitteeSearch(provider, terms.lightClient(), contract, known).find();
      require(
          !CommitteeSearch.contains(committee, address),
          "%s is still a member according to the light client %s. The network must remove it, which"
              + " takes a seal with 4 other seats that are ready and reach the floor, and a writer must post that"
              + " epoch's end. From %s on, the stake can be claimed in any case",
          address,
          terms.lightClient(),
          release);
    }
    Bytes call = new AbiWriter().address(address).bytes(committee).call("claim(address,bytes)");
    sender().payFinally("", payment -> payment.update(contract.address(), call));
    return stake.gwei();
  }

  private StakeChecks checks() throws IOException {
    return new StakeChecks(contract, terms, account());
  }

  private Sender sender() {
    return sender.orElseThrow(
        () -> new IllegalStateException("a transaction needs a payer; give the builder one"));
  }

  private EthereumAddress account() throws IOException {
    return sender().address();
  }

  private void send(Bytes data) throws IOException, InterruptedException {
    sender().pay(payment -> payment.update(contract.address(), data));
  }

  /** Ends the connections. A transaction that has been sent may still be mined. */
  @Override
  public void close() {
    provider.close();
    http.close();
  }

  /** Configures a client. Not thread-safe. */
  public static final class Builder {
    private final EthereumAddress address;
    private final Supplier<L1Client> clients;
    private Optional<Payer> payer = Optional.empty();
    private PaymentOptions options = PaymentOptions.defaults();
    private Optional<Genesis> genesis = Optional.empty();
    private Optional<Members> members = Optional.empty();
    private List<URI> nodes = List.of();

    private Builder(EthereumAddress address, Supplier<L1Client> clients) {
      this.address = address;
      this.clients = clients;
    }

    /**
     * Sets the account that sends transactions and owns stakes. Without one, the client only reads.
     * Do not use an account with which a node posts states to L1, because nothing else may send
     * from that.
     *
     * @param secret a private key in hex, or a mnemonic, whose first account is used
     */
    public Builder payer(String secret) {
      payer = Optional.of(Payer.of(secret));
      return this;
    }

    /**
     * Like {@link #payer(String)}, with options such as a file that records payments across
     * crashes, or another limit on the gas price.
     */
    public Builder payer(String secret, PaymentOptions options) {
      this.options = options;
      return payer(secret);
    }

    /** Sets the network to which the table must belong. Its genesis has the first committee. */
    public Builder genesis(Genesis network) {
      genesis = Optional.of(network);
      return this;
    }

    /** Sets a node in this process as the source of the committees after the first epoch. */
    public Builder members(Members node) {
      members = Optional.of(node);
      return this;
    }

    /**
     * Sets the API URLs of sequencers or EVM chain nodes to ask for the committees after the first
     * epoch. {@link #verifyLightClient} trusts their answers, and {@link #claim} does not.
     */
    public Builder nodes(List<URI> urls) {
      nodes = List.copyOf(urls);
      return this;
    }

    /**
     * Reads the contract's fixed settings from L1, and returns the client.
     *
     * @throws IOException also unless the address proves that the table has this release's code, or
     *     if it belongs to another genesis
     */
    public StakeTable connect() throws IOException {
      L1Client provider = clients.get();
      Http http = new Http("hotshot-stake-http", JsonRpc.MAX_RESPONSE_BYTES);
      try {
        return new StakeTable(this, provider, http);
      } catch (IOException | RuntimeException e) {
        provider.close();
        http.close();
        throw e;
      }
    }
  }
}
