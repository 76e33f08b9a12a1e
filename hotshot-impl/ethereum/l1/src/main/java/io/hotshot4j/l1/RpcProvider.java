package io.hotshot4j.l1;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.CanonicalReader;
import io.hotshot4j.api.types.DecodeException;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.ethereum.internal.http.Rpc;
import io.hotshot4j.ethereum.internal.http.RpcErrorException;
import io.hotshot4j.ethereum.internal.l1.Contract;
import io.hotshot4j.ethereum.internal.l1.L1Fault;
import io.hotshot4j.ethereum.internal.l1.L1Header;
import io.hotshot4j.ethereum.internal.l1.MessageQueue;
import io.hotshot4j.ethereum.internal.types.EthereumAddress;
import io.hotshot4j.l1.Provider.Terms;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * Reads an L1 inbox contract over JSON-RPC. It uses neither logs nor old state, which providers
 * limit. Ethereum clients word their errors differently, so an error's text only selects the advice
 * that is added to it.
 *
 * <p>For each client, this list gives the answer for {@code finalized} before the first finality,
 * the answer for a pruned block, and the default limits of a call:
 *
 * <ul>
 *   <li>Geth (commit 02b73d4e): -32000 "finalized block not found"; 4444; 50 million gas, 5 s.
 *   <li>Besu (683880ba): -39001 "Unknown block"; null; 100 million gas or the block's gas limit if
 *       that is lower, 30 s.
 *   <li>Reth (7b3432d9): null; 4444 or null; 50 million gas, no known time limit.
 *   <li>Nethermind: -39001 "Unknown block error"; 4444; 100 million gas, 20 s.
 *   <li>Erigon: -39001 "Unknown block"; -32000 "old data not available due to pruning"; 50 million
 *       gas, 5 minutes.
 * </ul>
 *
 * <p>The values come from the clients' sources. Those of Nethermind and Erigon mix several commits
 * and an error report, so they may match no single release. The 6 million gas that a read needs
 * were measured on Besu under Cancun, by lowering a call's gas until it failed.
 */
record RpcProvider(Rpc rpc, EthereumAddress inbox) {

  Terms terms() throws IOException {
    MessageQueue queue = queue();
    try {
      Hash genesis = queue.genesis();
      long step = queue.step();
      Optional<EthereumAddress> exit = queue.exit();
      if (exit.isEmpty()) {
        return new Terms(genesis, step, Optional.empty());
      }
      Duration window = queue.window();
      Bytes lightClient = queue.lightClient().orElse(EthereumAddress.ZERO).bytes();
      L1Bridge bridge =
          new L1Bridge(inbox.bytes(), exit.get().bytes(), lightClient, step, window, false);
      return new Terms(genesis, step, Optional.of(bridge));
    } catch (Contract.Refused e) {
      throw e.hasNoCode()
          ? e
          : new L1Fault(e.kind(), "the contract is not an inbox: " + e.getMessage());
    }
  }

  L1Block block(long number) throws IOException {
    L1Header block = L1Header.read(rpc, number);
    return new L1Block(number, block.hash(), block.timeSeconds());
  }

  List<L1Message> read(long first, long until) throws IOException {
    try {
      CanonicalReader page = new CanonicalReader(queue().page(first, until));
      List<L1Message> messages = L1Message.readAll(page, first);
      page.end();
      return messages;
    } catch (DecodeException e) {
      throw queue().malformedPage(e);
    } catch (RpcErrorException e) {
      throw e.withMessage(e.getMessage() + advice(e));
    }
  }

  private static String advice(RpcErrorException error) {
    if (error.isRevert()) {
      return "; wait until L1 has finalized the inbox's deployment and the provider is in sync";
    }
    return error.mentions("gas|returndata")
        ? "; the provider must allow calls of 6 million gas that return 70 kB"
        : "";
  }

  MessageQueue queue() {
    return new MessageQueue(rpc, inbox);
  }
}
