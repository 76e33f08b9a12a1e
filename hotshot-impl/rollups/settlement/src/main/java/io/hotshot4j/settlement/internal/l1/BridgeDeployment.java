package io.hotshot4j.settlement.internal.l1;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Epoch;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Membership;
import io.hotshot4j.ethereum.internal.http.Rpc;
import io.hotshot4j.ethereum.internal.l1.CreationGas;
import io.hotshot4j.ethereum.internal.types.EthereumAddress;
import io.hotshot4j.ethereum.internal.types.Keccak;
import io.hotshot4j.l1.L1Bridge;
import io.hotshot4j.support.internal.text.SettingName;
import java.io.IOException;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/**
 * Plans the deployment of an EVM chain's bridge contract so that the members would accept it. The
 * bridge may exist already.
 */
public final class BridgeDeployment {
  private static final SettingName EVM_BRIDGE_EPOCH =
      new SettingName("EVM_BRIDGE_EPOCH", "L1Contracts.planBridge's first epoch");

  /**
   * The allowance for the funding transaction in the gas estimate, in bytes of contract code.
   * Funding the bridge costs less gas than deploying this many bytes.
   */
  private static final int FUNDING_BYTES = 400;

  /** The whole funding of a chain without coins: the 1 gwei of the bridge's first message. */
  private static final BigInteger FIRST_MESSAGE_WEI = BigInteger.TEN.pow(9);

  private BridgeDeployment() {}

  /**
   * Returns the bridge and light client to deploy. Throws if they cannot be created, or if the
   * chain could no longer start to use them.
   */
  public static BridgeCreation plan(
      Rpc l1,
      List<Membership> epochs,
      LongSupplier height,
      List<URI> nodes,
      Optional<Epoch> chosen,
      long step,
      Duration window,
      BigInteger funding,
      Consumer<String> warnings)
      throws IOException {
    long first = chosen.map(Epoch::value).orElse((long) epochs.size());
    if (first > epochs.size()) {
      throw new IOException(
          "%s is %d, but the chain is in epoch %d"
              .formatted(EVM_BRIDGE_EPOCH, first, epochs.size()));
    }
    if (chosen.isEmpty()) {
      requireUnfunded(l1, epochs, step, window);
    }
    List<Membership> trusted = epochs.subList((int) first - 1, epochs.size());
    try (HttpCertificates network =
        new HttpCertificates(epochs.getFirst().genesis(), () -> nodes)) {
      for (Membership each : trusted) {
        if (network.members(each).stakes().containsKey(EthereumAddress.ZERO)) {
          throw new IOException(BridgeCheck.noAddress());
        }
      }
    }
    BridgeCreation newest = BridgeKind.EVM.startingWith(trusted.getFirst(), step, window);
    BridgeCreation.requireUsable(l1);
    for (BridgeCreation version : newest.versions()) {
      requireUnopened(l1, version.bridge());
    }
    BridgeCreation contracts = chooseVersion(l1, newest, funding, warnings);
    EthereumAddress lightClient = contracts.lightClient();
    if (BridgeCreation.exists(l1, lightClient)) {
      Optional<LightClientContract.Newest> state =
          new LightClientContract(l1, lightClient).newest("latest");
      if (state
          .filter(it -> it.epoch() > epochs.size() || it.height() > height.getAsLong())
          .isPresent()) {
        throw new IOException(
            ("the light client %s is ahead of the chain; unless the nodes are catching up, another"
                    + " chain has used this genesis, so write a new one")
                .formatted(lightClient));
      }
    }
    return contracts;
  }

  /**
   * Throws if the bridge has already opened, that is, a chain has confirmed its first message. It
   * may then have paid withdrawals, and ether that topped it up again would stay locked.
   */
  public static void requireUnopened(Rpc l1, EthereumAddress bridge) throws IOException {
    if (BridgeCreation.exists(l1, bridge) && new InboxContract(l1, bridge).next() > 0) {
      throw new IOException(
          "a chain with this genesis has already opened the bridge %s; never use a genesis twice"
              .formatted(bridge));
    }
  }

  /**
   * Estimates the gas to deploy the bridge and light client if they are missing, fund the bridge,
   * and deploy the {@code other} contract. Only the light client can be simulated before the others
   * exist. Most of the cost is for storing code, so its estimate is scaled by the size, with a
   * fifth added for the rest.
   */
  public static BigInteger gas(Rpc l1, L1Bridge plan, Bytes other) throws IOException {
    Hash any = Keccak.hash(plan.address());
    Bytes sample = ContractCode.lightClient(any, Epoch.FIRST, any);
    long bytes = other.length() + FUNDING_BYTES;
    if (!BridgeCreation.exists(l1, new EthereumAddress(plan.lightClient()))) {
      bytes += sample.length();
    }
    if (!BridgeCreation.exists(l1, new EthereumAddress(plan.address()))) {
      bytes += ContractCode.code("Bridge").length();
    }
    BigInteger gas;
    try {
      gas = l1.call("eth_estimateGas", Map.of("data", "0x" + sample.toHex()), "latest").quantity();
    } catch (IOException e) {
      throw CreationGas.explain("LightClient", e);
    }
    return gas.multiply(BigInteger.valueOf(bytes + bytes / 5))
        .divide(BigInteger.valueOf(sample.length()));
  }

  /**
   * Throws if a bridge that was planned in an earlier epoch has funds. A bridge's address depends
   * on the epoch, so a repeated command could otherwise fund a second one.
   */
  private static void requireUnfunded(Rpc l1, List<Membership> epochs, long step, Duration window)
      throws IOException {
    for (Membership earlier : epochs.subList(0, epochs.size() - 1)) {
      BridgeCreation planned;
      try {
        planned = BridgeKind.EVM.startingWith(earlier, step, window);
      } catch (IllegalArgumentException _) {
        continue; // That epoch lacked the addresses for a bridge.
      }
      Optional<BridgeCreation> funded = funded(l1, planned);
      if (funded.isPresent()) {
        throw new IOException(
            ("the bridge %s of epoch %s has funds; pass %4$s %2$s to use it, or"
                    + " %4$s %3$d to give them up and fund a new bridge")
                .formatted(
                    funded.get().bridge(), earlier.epoch(), epochs.size(), EVM_BRIDGE_EPOCH));
      }
    }
  }

  /**
   * Returns the newest version of the bridge, unless only an earlier one holds the whole funding.
   * Anyone can create an earlier version and send it ether, so less than that proves no intent of
   * the operator, whose funding is a single transaction. Warns of ether that is left behind.
   */
  private static BridgeCreation chooseVersion(
      Rpc l1, BridgeCreation newest, BigInteger funding, Consumer<String> warnings)
      throws IOException {
    boolean isFunded = l1.balance(newest.bridge().toString()).compareTo(funding) >= 0;
    for (BridgeCreation earlier : newest.versions().stream().skip(1).toList()) {
      BigInteger held = l1.balance(earlier.bridge().toString());
      if (held.signum() == 0 || !BridgeCreation.exists(l1, earlier.bridge())) {
        continue;
      }
      if (!isFunded && funding.compareTo(FIRST_MESSAGE_WEI) > 0 && held.compareTo(funding) >= 0) {
        warnings.accept(
            ("The bridge %s is an earlier version, which accepts deposits even if the chain has"
                    + " stopped. It is used because it already holds the whole funding.")
                .formatted(earlier.bridge()));
        return earlier;
      }
      warnings.accept(
          ("An earlier version of the bridge, %s, holds %s ether, which stays locked there. It is"
                  + " not used, and does not count towards the funding.")
              .formatted(
                  earlier.bridge(), new BigDecimal(held, 18).stripTrailingZeros().toPlainString()));
    }
    return newest;
  }

  /** Returns the newest version of a bridge that has any funds. */
  private static Optional<BridgeCreation> funded(Rpc l1, BridgeCreation planned)
      throws IOException {
    for (BridgeCreation version : planned.versions()) {
      // Ether at the address of a first version that was never created is no reason to create it.
      if (l1.balance(version.bridge().toString()).signum() > 0
          && (!version.kind().isV1() || BridgeCreation.exists(l1, version.bridge()))) {
        return Optional.of(version);
      }
    }
    return Optional.empty();
  }
}
