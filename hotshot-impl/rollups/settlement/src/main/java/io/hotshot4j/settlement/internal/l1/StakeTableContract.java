package io.hotshot4j.settlement.internal.l1;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.CanonicalReader;
import io.hotshot4j.api.types.DecodeException;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.ethereum.internal.http.Rpc;
import io.hotshot4j.ethereum.internal.http.RpcErrorException;
import io.hotshot4j.ethereum.internal.http.RpcException;
import io.hotshot4j.ethereum.internal.l1.Contract;
import io.hotshot4j.ethereum.internal.l1.L1Fault;
import io.hotshot4j.ethereum.internal.l1.PaymentRunner;
import io.hotshot4j.ethereum.internal.l1.Reverts;
import io.hotshot4j.ethereum.internal.types.AbiWriter;
import io.hotshot4j.ethereum.internal.types.EthereumAddress;
import io.hotshot4j.support.internal.json.Json;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Reads a {@code StakeTable} contract, without using event logs. Thread-safe. */
public final class StakeTableContract {
  /** The maximum number of validators that a stake table lists. */
  public static final int MAX_SEATS = 100;

  /**
   * How much longer than the usual claim delay a stake can stay locked because the light client's
   * committee still includes its member.
   */
  public static final Duration MAX_HOLD = Duration.ofDays(180);

  private static final int WORD = Hash.LENGTH;

  /**
   * The highest timestamp or duration to accept from L1, in seconds: far beyond any block's time,
   * and far from overflowing.
   */
  private static final long MAX_SECONDS = 1L << 40;

  private final Contract contract;
  private volatile Verified verified = new Verified(Hash.ZERO, Bytes.EMPTY, List.of());

  /**
   * The last list of validator entries whose signatures were verified, with the contract's raw
   * answer. It is cached because verifying a list takes milliseconds.
   */
  private record Verified(Hash genesis, Bytes answer, List<StakedSeat> seats) {}

  /**
   * The fixed settings of a stake table contract. Amounts are in gwei.
   *
   * @param period the least time between two {@linkplain Seal snapshots}
   * @param minimum the least stake of a validator
   * @param floor the least total stake with which members approve a change
   * @param admitter the account that sets each staker's limit; zero if anyone may register
   * @param delay the time from a snapshot until the stakes that it omits can be claimed
   * @param isGenuine whether the CREATE2 address proves the code and these values
   */
  public record Terms(
      Hash genesis,
      EthereumAddress lightClient,
      Duration period,
      long minimum,
      long floor,
      EthereumAddress admitter,
      Duration delay,
      boolean isGenuine) {
    /** Returns whether anyone may register. */
    public boolean isOpen() {
      return admitter.equals(EthereumAddress.ZERO);
    }
  }

  /**
   * The stake that the contract holds for a member's Ethereum address.
   *
   * @param owner the account that paid it; zero if there is no stake
   * @param nonce what the address's next registration signs
   */
  public record Stake(EthereumAddress owner, long gwei, long nonce, boolean hasLeft) {}

  /** Creates a reader for the contract at an address. */
  public StakeTableContract(Rpc provider, EthereumAddress address) {
    contract = new Contract(provider, address);
  }

  /** Returns the creation code of a stake table contract with its arguments; see {@link Terms}. */
  public static Bytes creation(
      EthereumAddress lightClient,
      Duration period,
      long minimum,
      long floor,
      EthereumAddress admitter,
      Duration delay)
      throws IOException {
    AbiWriter arguments = new AbiWriter().address(lightClient).number(period.toSeconds());
    arguments.number(minimum).number(floor).address(admitter).number(delay.toSeconds());
    return PaymentRunner.creation(ContractCode.code("StakeTable"), arguments);
  }

  /**
   * Returns the light client that the contract at {@code named} uses, or {@code named} if that is a
   * light client itself.
   */
  public static EthereumAddress lightClientOf(Rpc provider, EthereumAddress named)
      throws IOException {
    EthereumAddress lightClient = named;
    try {
      lightClient = LightClientContract.usedBy(provider, named).address();
    } catch (Contract.Refused _) {
      // A light client has no such function.
    }
    try {
      new LightClientContract(provider, lightClient).committee("latest");
    } catch (Contract.Refused e) {
      throw new IOException(
          "%s is neither a light client nor a contract that uses one; check the address (%s)"
              .formatted(named, e.getMessage()),
          e);
    }
    return lightClient;
  }

  /** Deploys a stake table from its {@link #creation} unless it exists, and returns its address. */
  public static EthereumAddress create(PaymentRunner payment, Bytes code)
      throws IOException, InterruptedException {
    BridgeCreation.requireUsable(payment.provider());
    EthereumAddress address = BridgeCreation.addressOf(code);
    if (!BridgeCreation.exists(payment.provider(), address)) {
      BridgeCreation.create(payment, "StakeTable", code);
    }
    return address;
  }

  /** Returns the contract's address. */
  public EthereumAddress address() {
    return contract.address();
  }

  /** Reads the contract's fixed settings. */
  public Terms terms() throws IOException {
    Bytes words;
    try {
      words = contract.read("terms()", 7);
    } catch (Contract.Refused e) {
      throw new L1Fault(
          L1Fault.Kind.CONTRACT, malformed().getMessage() + " (" + e.getMessage() + ")");
    }
    Hash genesis = Hash.of(words.slice(0, WORD).toByteArray());
    EthereumAddress lightClient = Contract.addressAt(words, 1);
    Duration period = Duration.ofSeconds(seconds(words, 2));
    long minimum = Contract.number(words, 3);
    long floor = Contract.number(words, 4);
    EthereumAddress admitter = Contract.addressAt(words, 5);
    Duration delay = Duration.ofSeconds(seconds(words, 6));
    boolean proven =
        BridgeCreation.addressOf(creation(lightClient, period, minimum, floor, admitter, delay))
            .equals(address());
    return new Terms(genesis, lightClient, period, minimum, floor, admitter, delay, proven);
  }

  /**
   * Reads the contract's fixed settings, and throws unless its CREATE2 address proves them and its
   * code.
   */
  public Terms genuineTerms() throws IOException {
    Terms terms = terms();
    if (!terms.isGenuine()) {
      throw new L1Fault(
          L1Fault.Kind.CONTRACT,
          ("%s is not a genuine stake table: its address does not follow from this release's code"
                  + " and the terms that it reports. Pay nothing to it, and check the address")
              .formatted(address()));
    }
    return terms;
  }

  /** Returns the time of the latest L1 block. */
  public Instant now() throws IOException {
    Json block = contract.provider().call("eth_getBlockByNumber", "latest", false);
    return Instant.ofEpochSecond(Math.min(block.field("timestamp").counter(), MAX_SECONDS));
  }

  /**
   * Returns the latest snapshot of the validator entries, if there is one. It reads at an explicit
   * block number, because "latest" may be an older block on a lagging server.
   */
  public Optional<Seal> lastSeal(Hash genesis) throws IOException {
    long head = contract.provider().head();
    return sealed(Json.quantity(head), head, genesis);
  }

  /**
   * Returns the latest snapshot of the validator entries that was taken at or before an L1 block,
   * if there is one.
   *
   * @param genesis the hash from {@link #terms}, which the entries' signatures cover
   * @throws IOException also if the provider does not have that block yet
   */
  public Optional<Seal> sealed(long untilL1Block, Hash genesis) throws IOException {
    return sealed("latest", untilL1Block, genesis);
  }

  private Optional<Seal> sealed(String block, long untilL1Block, Hash genesis) throws IOException {
    Bytes words = call(block, "sealAt(uint64)", new AbiWriter().number(untilL1Block), 5);
    long number = Contract.number(words, 0);
    long l1Block = Contract.number(words, 1);
    if (l1Block > untilL1Block) {
      throw malformed();
    }
    if (number == 0) {
      return Optional.empty();
    }
    Instant time = Instant.ofEpochSecond(seconds(words, 2));
    Verified last = verified;
    if (!last.answer().equals(words) || !last.genesis().equals(genesis)) {
      List<Registration> counted = Registration.counted(genesis, list(words, 4));
      last = new Verified(genesis, words, counted.stream().map(Registration::seat).toList());
      verified = last;
    }
    return Optional.of(new Seal(number, l1Block, time, last.seats()));
  }

  /** Returns all validator entries as of an L1 block, including invalid and repeated ones. */
  public List<Registration> registrations(String block) throws IOException {
    return list(call(block, "seats()", new AbiWriter(), 2), 1);
  }

  /** Returns the stake of a member's Ethereum address as of an L1 block. */
  public Stake stakeOf(String block, EthereumAddress member) throws IOException {
    Bytes words = contract.read(block, "stakes(address)", new AbiWriter().address(member), 4);
    return new Stake(
        Contract.addressAt(words, 0),
        Contract.number(words, 1),
        Contract.number(words, 2),
        Contract.number(words, 3) != 0);
  }

  /**
   * Returns the earliest time at which a member's stake can be claimed back. Empty until the member
   * has left and a {@link Seal} without it has been stored.
   */
  public Optional<Instant> claimableAt(EthereumAddress member) throws IOException {
    Bytes word = contract.read("claimableAt(address)", new AbiWriter().address(member), 1);
    return Optional.of(seconds(word, 0)).filter(time -> time != 0).map(Instant::ofEpochSecond);
  }

  /** Returns the earliest time at which the contract will store another snapshot of its entries. */
  public Instant nextSeal() throws IOException {
    return Instant.ofEpochSecond(seconds(contract.read("nextSeal()", 2), 1));
  }

  /** Returns the most that an account may stake, in gwei, as set by {@link Terms#admitter}. */
  public long limitOf(EthereumAddress owner) throws IOException {
    Bytes word = contract.read("limits(address)", new AbiWriter().address(owner), 1);
    long limit = word.asReadOnlyBuffer().getLong(WORD - Long.BYTES);
    return limit < 0 ? Long.MAX_VALUE : limit;
  }

  /** Returns the sum of an account's unclaimed stakes, in gwei. */
  public long stakedBy(EthereumAddress owner) throws IOException {
    return Contract.number(contract.read("staked(address)", new AbiWriter().address(owner), 1), 0);
  }

  /**
   * Calls a contract function as of an L1 block, and throws if the result is shorter than {@code
   * words} ABI words.
   */
  private Bytes call(String block, String function, AbiWriter arguments, int words)
      throws IOException {
    Bytes result;
    try {
      result = contract.call(block, function, arguments);
    } catch (RpcErrorException e) {
      throw new RpcException(
          contract.provider().server() + ": " + Reverts.explain(e).orElseThrow(() -> e));
    }
    if (result.length() < words * WORD) {
      throw malformed();
    }
    return result;
  }

  /** Reads registrations from an ABI {@code bytes[]} whose length is in the word at an index. */
  private List<Registration> list(Bytes words, int index) throws IOException {
    try {
      CanonicalReader reader = new CanonicalReader(words);
      reader.raw(index * WORD);
      int count = length(reader, MAX_SEATS);
      reader.raw(count * WORD);
      List<Registration> all = new ArrayList<>();
      for (int i = 0; i < count; i++) {
        int length = length(reader, Registration.MAX_BYTES);
        all.add(Registration.decode(reader.raw(length)));
        reader.raw(Math.floorMod(-length, WORD));
      }
      reader.end();
      return all;
    } catch (DecodeException _) {
      throw malformed();
    }
  }

  private static int length(CanonicalReader reader, int limit) throws DecodeException {
    reader.raw(WORD - Integer.BYTES);
    return reader.count(limit, "length");
  }

  private long seconds(Bytes words, int index) throws IOException {
    long seconds = Contract.number(words, index);
    if (seconds > MAX_SECONDS) {
      throw malformed();
    }
    return seconds;
  }

  private IOException malformed() {
    return new L1Fault(
        L1Fault.Kind.CONTRACT,
        "%s: %s did not answer like a stake table; check the address and that this is the right L1"
            .formatted(contract.provider().server(), address()));
  }
}
