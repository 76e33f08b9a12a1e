package io.hotshot4j.adaptor.internal;

import io.hotshot4j.api.types.Hash;
import io.hotshot4j.ethereum.internal.http.Rpc;
import io.hotshot4j.ethereum.internal.l1.Contract;
import io.hotshot4j.ethereum.internal.types.AbiWriter;
import io.hotshot4j.ethereum.internal.types.EthereumAddress;
import java.io.IOException;
import java.util.Locale;
import java.util.Optional;

/**
 * The immutable values with which a rollup's L1 contract identifies its rollup. Contracts that
 * release 2 of this library deployed lack some of them.
 *
 * @param address the contract's address
 * @param namespace the rollup's namespace
 * @param genesis the network's genesis hash; empty for a contract of release 2 that has an operator
 * @param firstHeight the first HotShot block of the rollup; empty for a contract of release 2
 */
public record Identity(
    EthereumAddress address, long namespace, Optional<Hash> genesis, Optional<Long> firstHeight) {
  private static final String FIRST_HEIGHT = "firstHeight()";
  private static final String PUSH4 = "63";

  /**
   * Reads a contract's identity. It finds out from the bytecode which functions exist, because a
   * failed call may be the provider's fault.
   *
   * @param advice is appended to the error message if the address has no rollup contract
   */
  public static Identity read(Rpc provider, EthereumAddress address, String advice)
      throws IOException {
    String code =
        provider.call("eth_getCode", address.toString(), "latest").text().toLowerCase(Locale.ROOT);
    if (code.equals("0x")) {
      throw new IOException(
          "%s shows no contract at %s (%s); otherwise %s"
              .formatted(provider.server(), address, Contract.lagAdvice(provider), advice));
    }
    if (!has(code, "sequencedUntil()")) {
      throw new IOException(
          provider.server() + " has no rollup contract at " + address + "; " + advice);
    }
    Contract rollup = new Contract(provider, address);
    long namespace = rollup.read("namespace()", 1).asReadOnlyBuffer().getLong(Hash.LENGTH - 8);
    if (has(code, FIRST_HEIGHT)) {
      long firstHeight = rollup.number(FIRST_HEIGHT);
      return new Identity(address, namespace, genesis(rollup), Optional.of(firstHeight));
    }
    Optional<Hash> genesis = Optional.empty();
    if (operator(rollup).isEmpty()) {
      genesis = genesis(new Contract(provider, rollup.address("lightClient()")));
    }
    return new Identity(address, namespace, genesis, Optional.empty());
  }

  /**
   * Returns whether the contract was deployed with release 2 of this library (commit c486f2dc),
   * whose contracts record no first height.
   */
  public boolean isOfRelease2() {
    return firstHeight.isEmpty();
  }

  /**
   * Returns the height of the rollup's first HotShot block. It is 1 if the contract records none,
   * because release 2 of this library, which deployed such contracts, always started there.
   */
  public long start() {
    return firstHeight.orElse(1L);
  }

  /**
   * Returns the account that alone may post transactions to a rollup contract; empty if the
   * contract takes signed commitments from anyone instead (phase 2).
   */
  public static Optional<EthereumAddress> operator(Contract rollup) throws IOException {
    return Optional.of(rollup.address("operator()"))
        .filter(operator -> !operator.equals(EthereumAddress.ZERO));
  }

  private static boolean has(String code, String function) {
    return code.contains(PUSH4 + AbiWriter.selector(function).toHex());
  }

  private static Optional<Hash> genesis(Contract contract) throws IOException {
    return Optional.of(contract.hash("genesis()"));
  }
}
