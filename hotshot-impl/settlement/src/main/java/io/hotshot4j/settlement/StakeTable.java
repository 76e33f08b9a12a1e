package io.hotshot4j.settlement;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Member;
import io.hotshot4j.api.types.PublicKey;
import io.hotshot4j.crypto.Ed25519;
import io.hotshot4j.crypto.KeyPair;
import io.hotshot4j.node.members.Members;
import io.hotshot4j.settlement.internal.l1.CommitteeSearch;
import io.hotshot4j.settlement.internal.l1.KnownCommittees;
import io.hotshot4j.settlement.internal.l1.LightClientCheck;
import io.hotshot4j.settlement.internal.l1.Registration;
import io.hotshot4j.settlement.internal.l1.Seal;
import io.hotshot4j.settlement.internal.l1.StakeTableContract;
import io.hotshot4j.support.internal.ethereum.AbiWriter;
import io.hotshot4j.support.internal.ethereum.EthereumAddress;
import io.hotshot4j.support.internal.ethereum.EthereumKey;
import io.hotshot4j.support.internal.http.Http;
import io.hotshot4j.support.internal.http.JsonRpc;
import io.hotshot4j.support.internal.http.Rpc;
import io.hotshot4j.support.internal.l1.Account;
import io.hotshot4j.support.internal.l1.Deployer;
import io.hotshot4j.support.internal.l1.WriterSettings;
import java.io.IOException;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.net.URI;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * A client of the contract that holds the stakes of a network's members, for stakers and for the
 * admitter. Nodes follow that contract with {@link StakedMembers}.
 *
 * <p>A stake belongs to the account that paid it, and is named by the {@linkplain #addressOf
 * member's address}. Methods that send a transaction wait until it is mined. If the contract would
 * refuse it, they send nothing and throw an {@link IOException} that says what to do. Messages
 * contain neither the payer's secret nor more of a URL than its host and port. Not thread-safe.
 */
public final class StakeTable implements AutoCloseable {
  private static final BigInteger GWEI = BigInteger.TEN.pow(9);

  private final Http http;
  private final Rpc provider;
  private final StakeTableContract contract;
  private final StakeTableContract.Terms terms;
  private final Optional<EthereumKey> payer;
  private final KnownCommittees known;

  /**
   * A seat in the table.
   *
   * @param member the member's address
   * @param owner the account that has paid the stake
   * @param url the member's API; empty if it has none that is valid
   * @param counts false if members ignore the seat: a signature is invalid, or the key is repeated
   */
  public record Entry(
      PublicKey key, String member, String owner, long gwei, String url, boolean counts) {}

  /**
   * An unclaimed stake.
   *
   * @param owner the account that has paid it
   * @param isSeated false once it has left or has been outbid
   * @param claimableAt when its delay ends; empty until the first seal without it
   */
  public record Stake(String owner, long gwei, boolean isSeated, Optional<Instant> claimableAt) {}

  /**
   * A seal.
   *
   * @param number counts from 1
   * @param members the seats that count, with their stakes in gwei
   */
  public record Sealed(long number, long l1Block, Instant time, List<Member> members) {}

  private StakeTable(Builder builder, Http http) throws IOException {
    this.http = http;
    provider = new JsonRpc(http, builder.provider, WriterSettings.PATIENCE);
    contract = new StakeTableContract(provider, builder.address);
    terms = contract.genuineTerms();
    payer = builder.payer;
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
   * Creates a table unless it exists, and returns its address, which follows from the arguments.
   *
   * @param payer as for {@link Builder#payer}
   * @param lightClient the address of the light client to which the network's states are posted, or
   *     of a bridge or rollup contract that uses it
   */
  public static String deploy(URI provider, String payer, String lightClient, StakeTerms terms)
      throws IOException, InterruptedException {
    try (Http http = http()) {
      Rpc l1 = new JsonRpc(http, provider, WriterSettings.PATIENCE);
      Deployer deployer = new Deployer(l1, Account.key(payer));
      Bytes code =
          StakeTableContract.creation(
              StakeTableContract.lightClientOf(l1, EthereumAddress.parse(lightClient)),
              terms.period(),
              terms.minimumGwei(),
              terms.floorGwei(),
              terms.admitter().map(EthereumAddress::parse).orElse(EthereumAddress.ZERO),
              terms.claimDelay());
      return StakeTableContract.create(deployer, code).toString();
    }
  }

  /** Returns a builder for the table at an address. */
  public static Builder builder(String address, URI provider) {
    return new Builder(EthereumAddress.parse(address), provider);
  }

  /** Returns the address with which the member with this key signs for contracts. */
  public static String addressOf(KeyPair key) {
    return EthereumKey.ofMember(key::deriveSecret).address().toString();
  }

  /** Returns the address of the account with a secret, which is as for {@link Builder#payer}. */
  public static String accountOf(String secret) {
    return Account.key(secret).address().toString();
  }

  /** Returns the table's terms. */
  public StakeTerms terms() {
    Optional<String> admitter =
        terms.isOpen() ? Optional.empty() : Optional.of(terms.admitter().toString());
    return new StakeTerms(admitter, terms.minimum(), terms.floor(), terms.period(), terms.delay());
  }

  /** Returns the hash of the network's genesis. */
  public Hash genesis() {
    return terms.genesis();
  }

  /** Returns the light client's address. */
  public String lightClient() {
    return terms.lightClient().toString();
  }

  /**
   * Compares the light client with the builder's genesis, members and nodes. Call it before paying.
   *
   * @return what cannot be verified; empty if the light client is proven to be the network's
   * @throws IOException also if it is found to be false
   */
  public Optional<String> verifyLightClient() throws IOException {
    return new LightClientCheck(provider, terms.lightClient(), terms.genesis(), known).doubt();
  }

  /** Returns the seats that a seal would store now. */
  public List<Entry> list() throws IOException {
    List<Registration> all = contract.registrations();
    List<Registration> counted = Registration.counted(terms.genesis(), all);
    return all.stream().map(it -> entry(it, counted.contains(it))).toList();
  }

  private static Entry entry(Registration it, boolean counts) {
    String url = it.seat().url();
    return new Entry(
        it.key(), it.member().toString(), it.owner().toString(), it.gwei(), url, counts);
  }

  /** Returns the unclaimed stake of a member's address, if it has one. */
  public Optional<Stake> stake(String member) throws IOException {
    EthereumAddress address = EthereumAddress.parse(member);
    StakeTableContract.Stake stake = contract.stakeOf(address);
    if (stake.gwei() == 0) {
      return Optional.empty();
    }
    String owner = stake.owner().toString();
    return Optional.of(
        new Stake(owner, stake.gwei(), !stake.hasLeft(), contract.claimableAt(address)));
  }

  /** Returns the latest seal, whether or not its L1 block is final. */
  public Optional<Sealed> lastSeal() throws IOException {
    return contract.sealed(provider.call("eth_blockNumber").counter()).map(StakeTable::sealed);
  }

  private static Sealed sealed(Seal seal) {
    return new Sealed(
        seal.number(),
        seal.l1Block(),
        seal.time(),
        seal.seats().stream().map(it -> it.seat().member()).toList());
  }

  /**
   * Sets the most that an account may have staked, over all its unclaimed stakes. Only the admitter
   * may do this. A lower limit removes no seat.
   *
   * @throws IllegalArgumentException if the limit is above {@link StakeTerms#toleratedGwei}
   */
  public void admit(String account, long limitGwei) throws IOException, InterruptedException {
    long most = terms().toleratedGwei();
    if (limitGwei > most && !terms.isOpen()) {
      throw new IllegalArgumentException(
          ("with a third of the floor of %s, this account alone could halt the network or take it"
                  + " over; set a limit of at most %s, or accept the takeover risk explicitly")
              .formatted(ether(terms.floor()), ether(most)));
    }
    admitAcceptingTakeover(account, limitGwei);
  }

  /**
   * Like {@link #admit}, but with any limit. With a third of the floor, this account alone could
   * halt the network or take it over, together with a bridge's funds.
   */
  public void admitAcceptingTakeover(String account, long limitGwei)
      throws IOException, InterruptedException {
    EthereumAddress owner = EthereumAddress.parse(account);
    if (limitGwei < 0) {
      throw new IllegalArgumentException("the limit must be 0 or more gwei, not " + limitGwei);
    }
    require(!terms.isOpen(), "the table is open, so anyone may register without being admitted");
    require(
        account().equals(terms.admitter()),
        "only the admitter %s sets limits, and this account is %s; use the admitter's secret",
        terms.admitter(),
        account());
    send(new AbiWriter().address(owner).number(limitGwei).call("admit(address,uint64)"), 0);
  }

  /**
   * Takes a seat for a key. If the payer already has a stake for it, this pays only the difference,
   * replaces the URL, and takes the seat again if it has left. Repeating a call is therefore safe.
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
    if (gwei < terms.minimum() || gwei > Registration.MAX_STAKE) {
      throw new IllegalArgumentException(
          "a stake in this table must be from %s to %s, not %s"
              .formatted(ether(terms.minimum()), ether(Registration.MAX_STAKE), ether(gwei)));
    }
    EthereumKey address = EthereumKey.ofMember(key::deriveSecret);
    StakeTableContract.Stake before = contract.stakeOf(address.address());
    if (before.gwei() > 0) {
      requireOwner(address.address(), before);
    }
    require(
        gwei >= before.gwei(),
        "the stake is %s and cannot be lowered; leave, claim it and register again",
        ether(before.gwei()));
    requireAdmitted(gwei - before.gwei());
    if (before.gwei() == 0 || before.hasLeft()) {
      requireSeat(gwei);
    }
    long chainId = provider.call("eth_chainId").quantity().longValue();
    var scope =
        new Registration.Scope(genesis(), chainId, contract.address(), account(), before.nonce());
    Registration signed =
        Registration.sign(scope, Ed25519.signer(key), key::deriveSecret, gwei, url);
    send(signed.call(address), gwei - before.gwei());
  }

  private void requireAdmitted(long added) throws IOException {
    long total = contract.stakedBy(account()) + added;
    long limit = contract.limitOf(account());
    require(
        terms.isOpen() || total <= limit,
        "the account %s may stake %s, and its unclaimed stakes would be %s; ask the admitter %s to"
            + " admit it with that limit",
        account(),
        ether(limit),
        ether(total),
        terms.admitter());
  }

  private void requireSeat(long gwei) throws IOException {
    List<Registration> seats = contract.registrations();
    long lowest = seats.stream().mapToLong(Registration::gwei).min().orElse(0);
    require(
        seats.size() < StakeTableContract.MAX_SEATS || gwei > lowest,
        "the table is full; stake more than its lowest seat, which has %s",
        ether(lowest));
  }

  /**
   * Gives up the seat of the payer's stake, unless it has none. The delay starts with the next
   * seal. Keep the node and its key until the network has removed it and the light client has the
   * end of its last epoch. Otherwise the light client, and so a bridge, may be stuck for good.
   */
  public void leave(String member) throws IOException, InterruptedException {
    EthereumAddress address = EthereumAddress.parse(member);
    if (!requireOwner(address, contract.stakeOf(address)).hasLeft()) {
      send(new AbiWriter().address(address).call("resign(address)"), 0);
    }
  }

  /** Stores the list of seats for the members. Anyone may do this, once per period. */
  public Sealed seal() throws IOException, InterruptedException {
    requireReached(contract.nextSeal(), "the table can be sealed again");
    send(AbiWriter.selector("seal()"), 0);
    return lastSeal().orElseThrow(() -> new IOException("the provider has no seal yet"));
  }

  /**
   * Pays a stake back to the payer, and returns its amount in gwei. The light client's committee is
   * taken from the builder's sources, or else from L1.
   */
  public long claim(String member) throws IOException, InterruptedException {
    EthereumAddress address = EthereumAddress.parse(member);
    StakeTableContract.Stake stake = requireOwner(address, contract.stakeOf(address));
    require(stake.hasLeft(), "the stake of %s still has its seat; leave first", address);
    Optional<Instant> due = contract.claimableAt(address);
    if (due.isEmpty()) {
      Instant next = contract.nextSeal();
      throw new IOException(
          "the stake's delay starts with the next seal; seal the table, which anyone can do "
              + (next.isAfter(now()) ? "from " + next : "now"));
    }
    requireReached(due.get(), "the stake can be claimed");
    Instant release = due.get().plus(StakeTableContract.MAX_HOLD);
    Bytes committee = Bytes.EMPTY;
    if (now().isBefore(release)) {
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
    send(new AbiWriter().address(address).bytes(committee).call("claim(address,bytes)"), 0);
    return stake.gwei();
  }

  private StakeTableContract.Stake requireOwner(
      EthereumAddress member, StakeTableContract.Stake stake) throws IOException {
    require(
        stake.gwei() > 0,
        "the member %s has no stake in this table: it never registered, or has been paid back",
        member);
    require(
        stake.owner().equals(account()),
        "the stake of the member %s belongs to the account %s, not %s; use that account's secret",
        member,
        stake.owner(),
        account());
    return stake;
  }

  private void requireReached(Instant time, String what) throws IOException {
    Instant now = now();
    require(
        !now.isBefore(time),
        "%s from %s, and L1's latest block is from %s; try again then",
        what,
        time,
        now);
  }

  private Instant now() throws IOException {
    return contract.now();
  }

  private EthereumKey key() {
    return payer.orElseThrow(
        () -> new IllegalStateException("a transaction needs a payer; give the builder one"));
  }

  private EthereumAddress account() {
    return key().address();
  }

  private void send(Bytes data, long gwei) throws IOException, InterruptedException {
    new Deployer(provider, key())
        .transact(Optional.of(contract.address()), data, BigInteger.valueOf(gwei).multiply(GWEI));
  }

  private static void require(boolean condition, String format, Object... values)
      throws IOException {
    if (!condition) {
      throw new IOException(format.formatted(values));
    }
  }

  private static String ether(long gwei) {
    return BigDecimal.valueOf(gwei, 9).stripTrailingZeros().toPlainString() + " ether";
  }

  private static Http http() {
    return new Http("hotshot-stake-http", JsonRpc.MAX_RESPONSE_BYTES);
  }

  /** Ends the connections. A transaction that has been sent may still be mined. */
  @Override
  public void close() {
    http.close();
  }

  /** Configures a client. Not thread-safe. */
  public static final class Builder {
    private final EthereumAddress address;
    private final URI provider;
    private Optional<EthereumKey> payer = Optional.empty();
    private Optional<Genesis> genesis = Optional.empty();
    private Optional<Members> members = Optional.empty();
    private List<URI> nodes = List.of();

    private Builder(EthereumAddress address, URI provider) {
      this.address = address;
      this.provider = provider;
    }

    /**
     * Sets the account that sends transactions and owns stakes. Without one, the client only reads.
     * Do not use a writer's account, from which nothing else may send.
     *
     * @param secret a private key in hex, or a mnemonic, whose first account is used
     */
    public Builder payer(String secret) {
      payer = Optional.of(Account.key(secret));
      return this;
    }

    /** Sets the network to which the table must belong. Its genesis has the first committee. */
    public Builder genesis(Genesis network) {
      genesis = Optional.of(network);
      return this;
    }

    /** Takes later committees from a node in this process. */
    public Builder members(Members node) {
      members = Optional.of(node);
      return this;
    }

    /**
     * Takes later committees from the APIs of sequencers or nodes of an EVM chain. {@link
     * #verifyLightClient} trusts their answers, and {@link #claim} does not.
     */
    public Builder nodes(List<URI> urls) {
      nodes = List.copyOf(urls);
      return this;
    }

    /**
     * Reads the table's terms.
     *
     * @throws IOException also unless the address proves that the table has this release's code, or
     *     if it belongs to another genesis
     */
    public StakeTable connect() throws IOException {
      Http http = http();
      try {
        return new StakeTable(this, http);
      } catch (IOException | RuntimeException e) {
        http.close();
        throw e;
      }
    }
  }
}
