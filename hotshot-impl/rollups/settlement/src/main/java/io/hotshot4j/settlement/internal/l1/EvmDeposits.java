package io.hotshot4j.settlement.internal.l1;

import io.hotshot4j.crypto.Ed25519;
import io.hotshot4j.ethereum.internal.http.Http;
import io.hotshot4j.ethereum.internal.http.RpcException;
import io.hotshot4j.ethereum.internal.l1.EtherRecipients;
import io.hotshot4j.ethereum.internal.types.EthereumAddress;
import io.hotshot4j.l1.internal.Recipients;
import io.hotshot4j.support.internal.text.FailureText;
import io.hotshot4j.support.internal.text.SettingName;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Finds the reasons not to deposit into an EVM chain's bridge that the contract cannot know: a
 * recipient that nobody controls, or a chain that has halted within the bridge's window. An EVM
 * chain refunds nothing. Not thread-safe.
 */
public final class EvmDeposits {
  private static final SettingName EVM_CONTRACT_RECIPIENT =
      new SettingName("EVM_CONTRACT_RECIPIENT", "L1Contracts.allowContractRecipient");

  private static final Duration TIMEOUT = Duration.ofSeconds(10);
  private static final int MAX_ANSWER = 64 << 10;

  private final Set<EthereumAddress> contracts = new HashSet<>();
  private List<URI> nodes = List.of();

  /** Allows a recipient although it is a contract on L1. */
  public void allow(EthereumAddress contract) {
    contracts.add(contract);
  }

  /** Sets the API URLs of the nodes that {@link #whyHalted} asks. */
  public void ask(List<URI> urls) {
    nodes = List.copyOf(urls);
  }

  /** Returns why the chain may have halted, unless a node is ready or there is none to ask. */
  public Optional<String> whyHalted() {
    if (nodes.isEmpty()) {
      return Optional.empty();
    }
    List<String> answers = new ArrayList<>();
    try (Http http = new Http("hotshot-readiness", MAX_ANSWER)) {
      for (URI node : nodes) {
        try {
          http.getBinary(node, "/readyz", TIMEOUT);
          return Optional.empty();
        } catch (RpcException e) {
          answers.add(Http.origin(node) + ": " + FailureText.text(e));
        }
      }
    }
    return Optional.of(
        "no node is ready, so the chain may have halted and a deposit could be lost (%s); try again when it runs"
            .formatted(String.join("; ", answers)));
  }

  /** Throws if a deposit for this recipient is likely to be lost. */
  public void requireSafe(InboxContract bridge, EthereumAddress to) throws IOException {
    var lightClient = bridge.lightClient().map(EthereumAddress::bytes);
    Optional<String> objection =
        new Recipients(() -> lightClient, Optional.empty())
            .objectionToAccount(
                to.bytes(), Optional.of(bridge.address().bytes()), Ed25519.verifier());
    if (objection.isEmpty() && bridge.exit().equals(Optional.of(to))) {
      objection = Optional.of("it is the exit address");
    }
    if (objection.isPresent()) {
      throw new IOException(
          "nobody could spend a deposit for %s (%s); check the recipient"
              .formatted(to, objection.get()));
    }
    if (!contracts.contains(to) && EtherRecipients.isContract(bridge.contract().provider(), to)) {
      throw new IOException(
          ("%s is a contract on L1, so nobody has its key on the EVM chain, and a deposit would be"
                  + " lost. If the EVM chain has your contract at that address too, use %s")
              .formatted(to, EVM_CONTRACT_RECIPIENT));
    }
    objection = whyHalted();
    if (objection.isPresent()) {
      throw new IOException(objection.get());
    }
  }
}
