package io.hotshot4j.runtimesim.internal.l1;

import static io.hotshot4j.runtimesim.internal.l1.Revert.require;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.ethereum.internal.types.EthereumAddress;
import io.hotshot4j.ethereum.internal.types.EthereumSignature;
import io.hotshot4j.ethereum.internal.types.Keccak;
import java.math.BigInteger;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/** StakeTable.sol. */
final class ModelStakeTable extends ModelContract {
  private static final int MAX_SEATS = 100;
  private static final long MAX_STAKE = 1L << 55;
  private static final int MAX_URL = 128;
  private static final long MAX_HOLD = Duration.ofDays(180).toSeconds();
  private static final long YEAR = Duration.ofDays(365).toSeconds();
  private static final int SIGNATURE = EthereumSignature.LENGTH;
  private static final Hash TAG = Keccak.hash(Bytes.ofUtf8("hotshot4j/stake-registration"));
  private static final EthereumAddress NOBODY = EthereumAddress.ZERO;
  private static final Map<Bytes, String> FUNCTIONS =
      selectors(
          "MAX_SEATS() MAX_STAKE() MAX_URL() MAX_HOLD() lightClient() terms() stakes(address)"
              + " limits(address) staked(address) nextSeal() claimableAt(address) seats()"
              + " sealAt(uint64) admit(address,uint64) register(address,bytes32,bytes,bytes)"
              + " resign(address) seal() claim(address,bytes)");

  private record Stake(EthereumAddress owner, long gwei, int registration, int firstSealWithout) {}

  private record Seal(long block, long time, List<Bytes> seats) {}

  private final EthereumAddress lightClient;
  private final Hash genesis;
  private final long period;
  private final long minimum;
  private final long floor;
  private final EthereumAddress admitter;
  private final long delay;

  private Map<EthereumAddress, Stake> stakes = Map.of();
  private Map<EthereumAddress, Long> limits = Map.of();
  private int registered;
  private List<Seal> seals = List.of();

  /** The encoded registrations, each of which starts with its member's address. */
  private List<Bytes> seats = List.of();

  ModelStakeTable(Abi in, Execution call) {
    lightClient = in.address();
    period = in.uint64();
    minimum = in.uint64();
    floor = in.uint64();
    admitter = in.address();
    delay = in.uint64();
    requireTerm(period, YEAR);
    requireTerm(delay, YEAR);
    requireTerm(minimum, MAX_STAKE);
    requireTerm(floor, MAX_SEATS * MAX_STAKE);
    genesis = call.view(lightClient, Abi.call("genesis()")).hash();
  }

  private static void requireTerm(long value, long limit) {
    require(value > 0 && value <= limit, "InvalidTerms()");
  }

  @Override
  Map<Bytes, String> functions() {
    return FUNCTIONS;
  }

  @Override
  boolean isPayable(String function) {
    return function.equals("register");
  }

  @Override
  Bytes run(String function, Abi in, Execution call) {
    switch (function) {
      case "admit" -> admit(call, in.address(), in.uint64());
      case "register" -> register(call, in.address(), in.hash(), in.bytes(), in.bytes());
      case "resign" -> resign(call, in.address());
      case "seal" -> seal(call);
      case "claim" -> claim(call, in.address(), in.bytes());
      default -> {
        return view(function, in, call);
      }
    }
    return Bytes.EMPTY;
  }

  private Bytes view(String function, Abi in, Execution call) {
    return switch (function) {
      case "MAX_SEATS" -> Abi.encode(MAX_SEATS);
      case "MAX_STAKE" -> Abi.encode(MAX_STAKE);
      case "MAX_URL" -> Abi.encode(MAX_URL);
      case "MAX_HOLD" -> Abi.encode(MAX_HOLD);
      case "lightClient" -> Abi.encode(lightClient);
      case "terms" -> Abi.encode(genesis, lightClient, period, minimum, floor, admitter, delay);
      case "limits" -> Abi.encode(limits.getOrDefault(in.address(), 0L));
      case "staked" -> Abi.encode(staked(in.address()));
      case "nextSeal" -> Abi.encode(seals.size() + 1, nextSeal());
      case "claimableAt" -> Abi.encode(claimableAt(stake(in.address())));
      case "seats" -> Abi.encode(seats);
      case "sealAt" -> sealAt(call, in.uint64());
      case "stakes" -> {
        Stake it = stake(in.address());
        yield Abi.encode(it.owner(), it.gwei(), it.registration(), it.firstSealWithout());
      }
      default -> throw new AssertionError(function);
    };
  }

  private void admit(Execution call, EthereumAddress owner, long limit) {
    require(call.sender().equals(admitter), "NotAdmitter(address)", admitter);
    limits = with(limits, owner, limit);
    call.emit("Admitted(address,uint64)", 1, owner, limit);
  }

  private void register(
      Execution call, EthereumAddress member, Hash key, Bytes url, Bytes signatures) {
    require(url.length() <= MAX_URL, "UrlTooLong(uint256)", url.length());
    Stake old = stake(member).owner().equals(NOBODY) ? stake(member) : own(call, member);
    long gwei = payIn(call, old.gwei());
    EthereumAddress owner = call.sender();
    Hash digest =
        Keccak.hash(
            Abi.encode(
                TAG,
                ModelL1.CHAIN_ID,
                call.self,
                owner,
                member,
                key,
                gwei,
                old.registration(),
                Keccak.hash(url)));
    require(
        signatures.length() == 2 * SIGNATURE + 64
            && !member.equals(NOBODY)
            && call.evm.recover(digest, signatures.slice(0, SIGNATURE)).equals(member),
        "InvalidSignature()");

    Bytes seat =
        Abi.join(
            member.bytes(),
            Bytes.ofLong(gwei),
            owner.bytes(),
            Abi.encode(key, digest),
            Abi.from(signatures, SIGNATURE),
            url);
    if (!old.owner().equals(NOBODY) && old.firstSealWithout() == 0) {
      seats = seats.stream().map(it -> memberOf(it).equals(member) ? seat : it).toList();
    } else {
      if (seats.size() == MAX_SEATS) {
        outbid(call, gwei);
      }
      seats = plus(seats, seat);
    }
    stakes = with(stakes, member, new Stake(owner, gwei, ++registered, 0));
    call.emit("Registered(address,address,bytes32,uint64)", 2, member, owner, key, gwei);
  }

  private long payIn(Execution call, long before) {
    BigInteger added = call.wei().divide(GWEI);
    long gwei = before + added.min(BigInteger.valueOf(MAX_STAKE + 1)).longValue();
    require(
        call.wei().mod(GWEI).signum() == 0 && gwei >= minimum && gwei <= MAX_STAKE,
        "InvalidAmount(uint256)",
        call.wei());
    BigInteger total = staked(call.sender()).add(added);
    long limit = limits.getOrDefault(call.sender(), 0L);
    require(
        admitter.equals(NOBODY) || total.compareTo(Abi.unsigned(limit)) <= 0,
        "OverLimit(uint256,uint64)",
        total,
        limit);
    return gwei;
  }

  private void outbid(Execution call, long gwei) {
    EthereumAddress lowest =
        seats.stream()
            .map(ModelStakeTable::memberOf)
            .reduce((low, next) -> stake(next).gwei() <= stake(low).gwei() ? next : low)
            .orElseThrow();
    require(gwei > stake(lowest).gwei(), "TableFull(uint64)", stake(lowest).gwei());
    remove(call, lowest, true);
  }

  private void resign(Execution call, EthereumAddress member) {
    require(own(call, member).firstSealWithout() == 0, "NotSeated()");
    remove(call, member, false);
  }

  private void remove(Execution call, EthereumAddress member, boolean isOutbid) {
    Stake old = stake(member);
    stakes =
        with(
            stakes,
            member,
            new Stake(old.owner(), old.gwei(), old.registration(), seals.size() + 1));
    seats = seats.stream().filter(it -> !memberOf(it).equals(member)).toList();
    call.emit("Left(address,bool)", 1, member, isOutbid);
  }

  private void seal(Execution call) {
    require(call.time >= nextSeal(), "TooEarly(uint256)", nextSeal());
    seals = plus(seals, new Seal(call.block, call.time, seats));
    call.emit("Sealed(uint256)", 1, seals.size());
  }

  private void claim(Execution call, EthereumAddress member, Bytes committee) {
    Stake stake = own(call, member);
    require(stake.firstSealWithout() != 0, "StillSeated()");
    long due = claimableAt(stake);
    require(due != 0, "NotSealed()");
    require(call.time >= due, "TooEarly(uint256)", due);
    if (call.time < due + MAX_HOLD) {
      ModelLightClient.requireCommittee(
          committee, call.view(lightClient, Abi.call("committee()")).hash());
      require(
          !ModelLightClient.isMember(committee, member), "StillMember(uint256)", due + MAX_HOLD);
    }
    stakes = with(stakes, member, new Stake(NOBODY, 0, stake.registration(), 0));
    call.emit("Claimed(address,address,uint64)", 2, member, stake.owner(), stake.gwei());
    require(call.pay(stake.owner(), Abi.unsigned(stake.gwei()).multiply(GWEI)), "PaymentFailed()");
  }

  private Bytes sealAt(Execution call, long until) {
    require(!Abi.isBelow(call.block, until), "FutureBlock(uint64,uint256)", until, call.block);
    int number = (int) seals.stream().filter(it -> it.block() <= until).count();
    Seal seal = number == 0 ? new Seal(0, 0, List.of()) : seals.get(number - 1);
    return Abi.encode(number, seal.block(), seal.time(), seal.seats());
  }

  private long nextSeal() {
    return seals.isEmpty() ? 0 : seals.getLast().time() + period;
  }

  private long claimableAt(Stake stake) {
    int number = stake.firstSealWithout();
    return number == 0 || number > seals.size() ? 0 : seals.get(number - 1).time() + delay;
  }

  private BigInteger staked(EthereumAddress owner) {
    return stakes.values().stream()
        .filter(it -> it.owner().equals(owner))
        .map(it -> BigInteger.valueOf(it.gwei()))
        .reduce(BigInteger.ZERO, BigInteger::add);
  }

  private Stake stake(EthereumAddress member) {
    return stakes.getOrDefault(member, new Stake(NOBODY, 0, 0, 0));
  }

  private Stake own(Execution call, EthereumAddress member) {
    Stake stake = stake(member);
    require(stake.owner().equals(call.sender()), "NotOwner(address)", stake.owner());
    return stake;
  }

  private static EthereumAddress memberOf(Bytes seat) {
    return Abi.addressAt(seat, 0);
  }
}
