package io.hotshot4j.l1.internal;

import io.hotshot4j.api.crypto.Verifier;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.ethereum.internal.types.EthereumAddress;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Detects recipient addresses at which ether would be lost: the {@link UnspendableAccounts}, and
 * the contracts that this node knows. The result may differ between nodes and releases, so
 * execution must never depend on it. Thread-safe.
 *
 * @param lightClient the address of the bridge's light client contract, once this node has read it
 *     from L1
 * @param stakeTable the address of the stake table contract that this node follows
 */
public record Recipients(Supplier<Optional<Bytes>> lightClient, Optional<Bytes> stakeTable) {
  /** The checks for a node that does not read L1, and so knows no light client or stake table. */
  public static final Recipients WITHOUT_L1 = new Recipients(Optional::empty, Optional.empty());

  /**
   * Returns why ether withdrawn to this L1 address would be lost, or empty if no reason is known.
   */
  public Optional<String> objectionTo(Bytes to, Optional<Bytes> bridge) {
    return describe(to, bridge)
        .map(what -> "a withdrawal to 0x%s would be lost: it is %s".formatted(to.toHex(), what));
  }

  /** Returns why nobody could spend funds credited to an address or a key, if that is evident. */
  public Optional<String> objectionToAccount(Bytes account, Optional<Bytes> bridge, Verifier keys) {
    return UnspendableAccounts.objectionTo(account, bridge, keys)
        .or(() -> describeContract(account).map(UnspendableAccounts::objection));
  }

  /**
   * Returns whether {@code word} looks like a 20-byte address padded to 32 bytes with zeros on
   * either side. A small number, which also starts with zeros, does not count.
   */
  public static boolean isPadded(Bytes word) {
    return UnspendableAccounts.isPadded(word);
  }

  private Optional<String> describe(Bytes to, Optional<Bytes> bridge) {
    return to.length() == EthereumAddress.LENGTH
        ? UnspendableAccounts.describeAddress(to, bridge).or(() -> describeContract(to))
        : Optional.of("not an address of 20 bytes");
  }

  private Optional<String> describeContract(Bytes account) {
    Optional<Bytes> address = Optional.of(account);
    return address.equals(lightClient.get())
        ? Optional.of("the light client")
        : Optional.of("the stake table").filter(_ -> address.equals(stakeTable));
  }
}
