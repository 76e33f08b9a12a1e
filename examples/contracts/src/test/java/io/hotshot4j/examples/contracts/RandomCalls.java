package io.hotshot4j.examples.contracts;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.CanonicalWriter;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Sha256;
import io.hotshot4j.ethereum.internal.l1.PaymentRunner;
import io.hotshot4j.ethereum.internal.types.AbiWriter;
import io.hotshot4j.ethereum.internal.types.EthereumAddress;
import io.hotshot4j.ethereum.internal.types.EthereumKey;
import io.hotshot4j.ethereum.internal.types.EthereumSignature;
import io.hotshot4j.examples.contracts.TwinChains.Target;
import io.hotshot4j.settlement.internal.l1.BridgeCreation;
import io.hotshot4j.settlement.internal.l1.ContractCode;
import java.io.IOException;
import java.math.BigInteger;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;

/** Chooses inputs for {@link TwinChains}, and damages some of the calls. */
final class RandomCalls {
  static final BigInteger GWEI = BigInteger.TEN.pow(9);

  private static final BigInteger ORDER =
      new BigInteger("fffffffffffffffffffffffffffffffebaaedce6af48a03bbfd25e8cd0364141", 16);

  final TwinChains chains;
  final List<EthereumAddress> users;

  /** The keys that committees and seats have, in the order of their addresses. */
  final List<EthereumKey> members =
      IntStream.range(10, 15)
          .mapToObj(RandomCalls::key)
          .sorted(Comparator.comparing(EthereumKey::address))
          .toList();

  private final Random random;

  RandomCalls(TwinChains chains, long seed) throws IOException {
    this.chains = chains;
    random = new Random(seed);
    users = List.of(chains.account(key(1)), chains.account(key(2)));
  }

  static EthereumKey key(int number) {
    return EthereumKey.of(Bytes.ofHex("%064x".formatted(number)));
  }

  int below(long limit) {
    return random.nextInt((int) limit);
  }

  boolean oneIn(int times) {
    return below(times) == 0;
  }

  <T> T oneOf(List<T> choices) {
    return choices.get(below(choices.size()));
  }

  <T> T mostly(T usual, T other) {
    return oneIn(10) ? other : usual;
  }

  long usually(long usual, long... others) {
    return mostly(usual, others[below(others.length)]);
  }

  Bytes bytes(long length) {
    byte[] bytes = new byte[(int) length];
    random.nextBytes(bytes);
    return Bytes.wrap(bytes);
  }

  Hash hash() {
    return Sha256.hash(bytes(8));
  }

  BigInteger wei(long gwei) {
    return BigInteger.valueOf(gwei).multiply(GWEI).add(mostly(BigInteger.ZERO, BigInteger.ONE));
  }

  /** Returns a signature, rarely in its other form or with an invalid v. */
  Bytes sign(EthereumKey key, Hash digest) {
    EthereumSignature it = key.sign(digest);
    return switch (below(40)) {
      case 0 ->
          Bytes.ofHex("%064x%064x%02x".formatted(it.r(), ORDER.subtract(it.s()), 28 - it.parity()));
      case 1 -> Bytes.ofHex("%064x%064x%02x".formatted(it.r(), it.s(), it.parity()));
      default -> it.encoded();
    };
  }

  Bytes damaged(Bytes data) {
    byte[] bytes = data.toByteArray();
    if (data.isEmpty() || oneIn(4)) {
      return Bytes.wrap(
          Arrays.copyOf(
              bytes, oneOf(List.of(below(bytes.length + 1), bytes.length + 1, bytes.length + 32))));
    }
    bytes[below(bytes.length)] ^= (byte) (1 << below(8));
    return Bytes.wrap(bytes);
  }

  Bytes mostlyIntact(Bytes data) {
    return mostly(data, damaged(data));
  }

  void view(Target to, String function, AbiWriter arguments) throws IOException {
    chains.call(
        users.getFirst(),
        to,
        mostlyIntact(arguments.call(function)),
        oneIn(30) ? GWEI : BigInteger.ZERO);
  }

  /** Calls one of several functions, which are separated by spaces. */
  void viewOne(Target to, String functions, AbiWriter arguments) throws IOException {
    view(to, oneOf(List.of(functions.split(" ", -1))), arguments);
  }

  boolean send(Target to, Bytes data) throws IOException, InterruptedException {
    return send(oneOf(users), to, data, oneIn(30) ? GWEI : BigInteger.ZERO);
  }

  /** Compares a call, and damaged copies of a valid one. Mines it if it is valid, or by chance. */
  boolean send(EthereumAddress from, Target to, Bytes data, BigInteger wei)
      throws IOException, InterruptedException {
    boolean isValid = chains.call(from, to, data, wei).isPresent();
    if (isValid) {
      chains.call(from, to, damaged(data), wei);
    }
    return (isValid || oneIn(10)) && chains.transact(from, to, data, wei);
  }

  /** Compares a constructor's verdict, which the proxy would hide. */
  void construct(String contract, AbiWriter arguments) throws IOException {
    CanonicalWriter code =
        new CanonicalWriter(1024)
            .raw(ContractCode.code(contract))
            .raw(mostlyIntact(arguments.toBytes()));
    chains.call(
        users.getFirst(),
        new Target(contract, EthereumAddress.ZERO),
        code.toBytes(),
        mostly(BigInteger.ZERO, GWEI));
  }

  Target deploy(String contract, AbiWriter arguments) throws IOException, InterruptedException {
    Bytes data =
        new CanonicalWriter(1024)
            .hash(hash())
            .raw(PaymentRunner.creation(ContractCode.code(contract), arguments))
            .toBytes();
    Target proxy = new Target(contract, BridgeCreation.PROXY);
    Bytes address = chains.call(users.getFirst(), proxy, data, BigInteger.ZERO).orElseThrow();
    assertTrue(chains.transact(users.getFirst(), proxy, data, BigInteger.ZERO));
    assertFalse(chains.transact(users.getFirst(), proxy, data, BigInteger.ZERO));
    return new Target(contract, new EthereumAddress(address));
  }
}
