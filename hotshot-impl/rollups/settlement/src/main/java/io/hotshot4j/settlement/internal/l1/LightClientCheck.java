package io.hotshot4j.settlement.internal.l1;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Epoch;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.ethereum.internal.http.Rpc;
import io.hotshot4j.ethereum.internal.http.RpcErrorException;
import io.hotshot4j.ethereum.internal.types.EthereumAddress;
import io.hotshot4j.ethereum.internal.types.EthereumCommittee;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Checks that the light client which a stake table contract uses is genuine, by comparing it with
 * the committees that a staker knows.
 *
 * @param genesis the genesis hash that the table reports
 */
public record LightClientCheck(
    Rpc provider, EthereumAddress address, Hash genesis, KnownCommittees known) {
  /**
   * How many epochs back from the light client's current epoch to search for the one in which it
   * started. The network's first epoch is always tried too.
   */
  private static final int MAX_EPOCHS = 256;

  /**
   * Returns a warning that says what cannot be verified, or empty if the light client's address
   * proves its code and its first members.
   *
   * @throws IOException also if the light client has another committee than the network
   */
  public Optional<String> doubt() throws IOException {
    LightClientContract contract = new LightClientContract(provider, address);
    // Read everything at one block, because an epoch may end between two calls.
    String block = provider.call("eth_blockNumber").text();
    long epoch = contract.requireNewest(block).epoch();
    List<String> problems = new ArrayList<>();
    Optional<EthereumCommittee> current = known.find(epoch, _ -> true, problems);
    if (current.isPresent() && !current.get().hash().equals(contract.committee(block))) {
      throw new IOException(
          ("the light client %s has other members in epoch %s than your genesis or node: it is"
                  + " false, or belongs to another network. Do not use this table")
              .formatted(address, epoch));
    }
    List<String> doubts = new ArrayList<>();
    if (known.genesis().isEmpty()) {
      doubts.add("that %s is your network's genesis hash (give the genesis)".formatted(genesis));
    }
    if (!isProven(epoch, current.isPresent())) {
      doubts.add(
          ("how the light client %s was created, because its address is not that of CREATE2 with"
                  + " known members: its creator may have stored a false state")
              .formatted(address));
      if (!hasCode()) {
        doubts.add("that it has this release's code");
      }
      if (current.isEmpty()) {
        doubts.add(
            "that it has the true members of epoch %s (give %s)%s"
                .formatted(
                    epoch,
                    epoch == 1 ? "the genesis" : "the URL of a node that you trust",
                    problems.isEmpty() ? "" : ": " + String.join(", ", problems)));
      }
    }
    return doubts.isEmpty()
        ? Optional.empty()
        : Optional.of(
            ("cannot verify %s. A false light client cannot take a stake, but can hold it for %s"
                    + " more days, or release a member's early")
                .formatted(String.join("; nor ", doubts), StakeTableContract.MAX_HOLD.toDays()));
  }

  private boolean isProven(long current, boolean knowsLater) throws IOException {
    if (startedIn(Epoch.FIRST.value())) {
      return true;
    }
    for (long epoch = current; knowsLater && epoch > Math.max(1, current - MAX_EPOCHS); epoch--) {
      if (startedIn(epoch)) {
        return true;
      }
    }
    return false;
  }

  private boolean startedIn(long epoch) throws IOException {
    Optional<EthereumCommittee> committee = known.find(epoch, _ -> true, new ArrayList<>());
    return committee.isPresent()
        && BridgeCreation.addressOf(
                ContractCode.lightClient(genesis, new Epoch(epoch), committee.get().hash()))
            .equals(address);
  }

  /**
   * Returns whether the light client has this release's code. The expected code comes from
   * simulating a creation with {@code eth_call}. Of the constructor's arguments, only the genesis
   * ends up in the code.
   */
  private boolean hasCode() throws IOException {
    try {
      Map<String, String> call =
          Map.of("data", "0x" + ContractCode.lightClient(genesis, Epoch.FIRST, Hash.ZERO).toHex());
      Bytes expected = provider.call("eth_call", call, "latest").bytes();
      return provider.call("eth_getCode", address.toString(), "latest").bytes().equals(expected);
    } catch (RpcErrorException _) {
      return false;
    }
  }
}
