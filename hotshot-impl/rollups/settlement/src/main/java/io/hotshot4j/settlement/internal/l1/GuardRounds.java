package io.hotshot4j.settlement.internal.l1;

import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.Epoch;
import io.hotshot4j.ethereum.internal.http.Rpc;
import io.hotshot4j.ethereum.internal.l1.Contract;
import io.hotshot4j.ethereum.internal.l1.L1Client;
import io.hotshot4j.ethereum.internal.l1.L1Fault;
import io.hotshot4j.ethereum.internal.l1.L1Header;
import io.hotshot4j.ethereum.internal.l1.MessageQueue;
import io.hotshot4j.ethereum.internal.l1.Sender;
import io.hotshot4j.ethereum.internal.types.EthereumAddress;
import io.hotshot4j.l1.L1Block;
import io.hotshot4j.l1.L1Position;
import io.hotshot4j.settlement.internal.l1.LightClientContract.Newest;
import io.hotshot4j.support.internal.text.FailureText;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

/**
 * Repeatedly compares the light clients on L1 with the node's chain, and tells the {@link
 * ChainGuard} whether the node may sign, until nothing is left to check. Not thread-safe.
 */
public final class GuardRounds {
  private static final String MISSING =
      ". Start a member that has the missing blocks. If none has them, restore a newer backup, such as"
          + " a fresh one of an observer, and repeat the forced rejoin or the recovery";
  private static final String SECOND_CHAIN =
      ". If they are right, this is a second chain: keep the key, restore a backup of a node that has"
          + " the settled blocks, and rejoin";

  /**
   * The contracts that a node is configured with.
   *
   * @param payer the account from which it posts states to L1
   * @param isStateBridge whether the inbox is a state machine's bridge
   * @param position gives how far the chain has followed L1
   */
  public record Contracts(
      Optional<EthereumAddress> lightClient,
      Optional<EthereumAddress> inbox,
      Optional<Sender> payer,
      boolean isStateBridge,
      Supplier<Optional<L1Position>> position) {}

  private final ChainGuard guard;
  private final L1Client l1;
  private final Contracts contracts;
  private final SettledHeights.Source node;

  private final long startMillis;

  /**
   * The highest state seen for each light client. It is remembered because a signed state stays
   * valid even if L1 drops it, or the provider that showed it fails.
   */
  private final Map<EthereumAddress, Newest> highest = new LinkedHashMap<>();

  private boolean hasMatched;

  /**
   * Creates an instance that compares the node's chain with what the providers of {@code l1} show.
   */
  public GuardRounds(
      ChainGuard guard, L1Client l1, Contracts contracts, SettledHeights.Source node) {
    this.guard = guard;
    this.l1 = l1;
    this.contracts = contracts;
    this.node = node;

    startMillis = l1.scheduler().currentTimeMillis();
  }

  /**
   * Compares the light clients with the node's chain once, and returns whether another comparison
   * is needed.
   */
  public boolean run() {
    try {
      if (guard.isHeld()) {
        tryToRelease();
      } else if (awaitsNewBlock()) {
        lookForLostState();
      } else if (!hasMatched) {
        lookForSecondChain();
      }
    } catch (IOException e) {
      guard.update(explain(e));
      if (showsMissingBlocks(e)) {
        guard.onBlocksMissing();
      }
    }
    return guard.isHeld() || !hasMatched || awaitsNewBlock();
  }

  private boolean awaitsNewBlock() {
    try {
      return !highest.isEmpty() && node.comparison().height() <= guard.restoredHeight().orElse(-1);
    } catch (IOException _) {
      return true; // The node is restarting.
    }
  }

  /**
   * Bars the node from signing again if L1 now shows a state that its chain lacks. This runs from
   * the time when it resumed signing until the next block, because the other members may take long
   * to resume, and anyone can post a state meanwhile.
   */
  private void lookForLostState() throws IOException {
    for (Rpc provider : l1.providers()) {
      try {
        for (EthereumAddress address : List.copyOf(highest.keySet())) {
          note(open(provider, address), "latest");
        }
        requireHighest();
      } catch (IOException e) {
        if (showsMissingBlocks(e) && awaitsNewBlock()) {
          guard.holdAgain(explain(e));
          return;
        }
      }
    }
  }

  /**
   * Lets the node sign again if at least one up-to-date provider shows that the chain has every
   * block that the light clients have accepted, and no provider shows the opposite.
   */
  private void tryToRelease() throws IOException {
    List<String> failures = new ArrayList<>();
    for (Rpc provider : l1.providers()) {
      try {
        requireNothingMissing(provider);
      } catch (IOException e) {
        if (showsMissingBlocks(e) || L1Fault.of(e).kind() == L1Fault.Kind.PENDING) {
          throw e;
        }
        failures.add(FailureText.text(e));
      }
    }
    requireHighest();
    if (failures.size() == l1.providers().size()) {
      throw new IOException(String.join("; ", failures));
    }
    Optional<String> need = guard.needForLightClient();
    if (highest.isEmpty() && need.isPresent()) {
      throw new IOException(need.get());
    }
    for (EthereumAddress address : highest.keySet()) {
      guard.known().addMatch(address);
    }
    hasMatched = true;
    guard.release(highest.values(), node.comparison().height());
  }

  /**
   * Throws unless a provider shows that every state on L1, mined or pending, is in this node's
   * chain. It reads in the order in which a transaction moves, so as to miss none: the mempool, the
   * pending block, the latest block.
   */
  private void requireNothingMissing(Rpc provider) throws IOException {
    Set<EthereumAddress> addresses = configured(provider);
    for (EthereumAddress earlier : guard.known().matched()) {
      // Skip a light client that has no code here: it was on another L1.
      if (!addresses.contains(earlier)
          && new LightClientContract(provider, earlier).newest("latest").isPresent()) {
        addresses.add(earlier);
      }
    }
    List<LightClientContract> all = new ArrayList<>();
    for (EthereumAddress address : addresses) {
      all.add(open(provider, address));
    }
    if (all.isEmpty()) {
      return;
    }
    requireSameL1(provider);
    long sent = nonce(provider, "pending");
    for (LightClientContract contract : all) {
      try {
        note(contract, "pending");
      } catch (IOException _) {
        note(contract, "latest"); // Not every provider has a pending block.
      }
    }
    String block = Comparison.blockSince(provider, startMillis, "this node started");
    for (LightClientContract contract : all) {
      Newest state = note(contract, block);
      comparisonFor(state).require(contract, state);
    }
    if (sent > nonce(provider, block)) {
      throw new L1Fault(
          L1Fault.Kind.PENDING,
          ("a transaction of the payer %s, which may carry a later state, is in the pool of %s;"
                  + " wait until it is mined")
              .formatted(contracts.payer().orElseThrow().address(), provider.server()));
    }
  }

  /**
   * Throws if the provider serves a different L1 from the one that the chain has followed. Anyone
   * can deploy the same contracts on another L1, where they have no state.
   */
  private void requireSameL1(Rpc provider) throws IOException {
    Optional<L1Block> own = contracts.position().get().map(L1Position::block);
    if (own.isPresent()
        && !L1Header.read(provider, own.get().number()).hash().equals(own.get().hash())) {
      throw new IOException(
          "%s serves another L1: its block %d is not the one that this chain has followed"
              .formatted(provider.server(), own.get().number()));
    }
  }

  private long nonce(Rpc provider, String block) throws IOException {
    return contracts.payer().isEmpty()
        ? 0
        : provider
            .call("eth_getTransactionCount", contracts.payer().get().address().toString(), block)
            .counter();
  }

  private Newest note(LightClientContract contract, String block) throws IOException {
    Newest state = contract.requireNewest(block);
    highest.merge(contract.address(), state, (old, now) -> now.height() < old.height() ? old : now);
    return state;
  }

  private void requireHighest() throws IOException {
    for (Map.Entry<EthereumAddress, Newest> each : highest.entrySet()) {
      Newest state = each.getValue();
      Comparison chain = comparisonFor(state);
      chain.require(each.getKey(), state, _ -> true);
      Epoch own = node.chain().epochs().at(new BlockHeight(chain.height() + 1)).epoch();
      if (state.height() == 0 && state.epoch() > own.value()) {
        throw new L1Fault(
            L1Fault.Kind.NODE_BEHIND,
            "the light client begins in epoch %d, but this node is in epoch %s"
                .formatted(state.epoch(), own));
      }
    }
  }

  /**
   * Returns the chain to compare a light client's state with: one that ends at a locked block with
   * the state's height and time if there is one, and otherwise the decided chain. A member that is
   * barred from signing cannot decide the blocks that it is locked on, but would extend no others.
   */
  private Comparison comparisonFor(Newest state) throws IOException {
    Comparison decided = node.comparison();
    return guard.locked().stream()
        .filter(
            block -> block.height().value() == state.height() && state.height() > decided.height())
        .filter(block -> block.header().timestampMillis() == state.timestampMillis())
        .findFirst()
        .map(decided::upTo)
        .orElse(decided);
  }

  /**
   * Compares the light clients with the chain of a node that is allowed to vote. The node stops
   * signing states only if a provider shows a contradiction and none shows a match.
   */
  private void lookForSecondChain() throws IOException {
    Optional<IOException> evidence = Optional.empty();
    for (Rpc provider : l1.providers()) {
      try {
        for (EthereumAddress address : configured(provider)) {
          if (!guard.known().matched().contains(address)) {
            if (guard.known().isSecondChain() || !isUnopened(provider, address)) {
              match(open(provider, address));
            }
            guard.known().addMatch(address);
          }
        }
        guard.onMatch();
        hasMatched = true;
        return;
      } catch (IOException e) {
        evidence = L1Fault.of(e).kind() == L1Fault.Kind.OTHER_HISTORY ? Optional.of(e) : evidence;
      }
    }
    if (evidence.isPresent()) {
      guard.onSecondChain(explain(evidence.get()));
    }
  }

  /**
   * Returns whether the light client is known only from a state machine's bridge that has never
   * accepted deposits. Such a bridge has no funds, and no quorum has checked that its light client
   * is genuine.
   */
  private boolean isUnopened(Rpc provider, EthereumAddress lightClient) throws IOException {
    return contracts.isStateBridge()
        && !contracts.lightClient().equals(Optional.of(lightClient))
        && new Contract(provider, contracts.inbox().orElseThrow()).number("isOpen()") == 0;
  }

  private void match(LightClientContract contract) throws IOException {
    Newest state = contract.requireNewest("latest");
    if (guard.known().isSecondChain()) {
      node.comparison().requireBeforePosting(contract, state); // A lagging provider proves nothing.
    } else {
      node.comparison().require(contract, state);
    }
  }

  /**
   * Returns the configured light client and that of the inbox. The inbox contract is asked
   * directly, because a backup may be older than the first block with data from L1.
   */
  private Set<EthereumAddress> configured(Rpc provider) throws IOException {
    Set<EthereumAddress> all = new LinkedHashSet<>();
    if (contracts.inbox().isPresent()) {
      new MessageQueue(provider, contracts.inbox().get()).lightClient().ifPresent(all::add);
    }
    contracts.lightClient().ifPresent(all::add);
    return all;
  }

  private LightClientContract open(Rpc provider, EthereumAddress address) throws IOException {
    LightClientContract contract = new LightClientContract(provider, address);
    contract.requireGenesis(node.chain().genesis());
    return contract;
  }

  private static boolean showsMissingBlocks(IOException failure) {
    L1Fault.Kind kind = L1Fault.of(failure).kind();
    return kind == L1Fault.Kind.NODE_BEHIND || kind == L1Fault.Kind.OTHER_HISTORY;
  }

  private static String explain(IOException failure) {
    return FailureText.text(failure)
        + switch (L1Fault.of(failure).kind()) {
          case NODE_BEHIND -> MISSING;
          case OTHER_HISTORY -> SECOND_CHAIN;
          default -> "";
        };
  }
}
