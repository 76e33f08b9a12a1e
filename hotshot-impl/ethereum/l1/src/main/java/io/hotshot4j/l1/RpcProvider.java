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
import io.hotshot4j.ethereum.internal.types.AbiWriter;
import io.hotshot4j.ethereum.internal.types.EthereumAddress;
import io.hotshot4j.l1.Provider.Terms;
import io.hotshot4j.support.internal.text.Problems;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * Reads an inbox over JSON-RPC. It uses neither logs nor old state, which providers limit. Clients
 * word their errors differently (doc/rollups/l1.md#providers), so an error's text only selects the
 * advice that is added to it.
 */
record RpcProvider(Rpc rpc, EthereumAddress inbox) {

  private static final int WORD = 32;
  private static final String READ = "read(uint64,uint64)";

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
    Contract contract = queue().contract();
    try {
      Bytes result = contract.call("latest", READ, new AbiWriter().number(first).number(until));
      if (result.isEmpty()) {
        throw contract.noCode(READ);
      }
      return messages(new CanonicalReader(result), first);
    } catch (DecodeException e) {
      throw Contract.malformed(rpc.server(), READ, Problems.text(e));
    } catch (RpcErrorException e) {
      throw e.withMessage(e.getMessage() + advice(e));
    }
  }

  private static List<L1Message> messages(CanonicalReader reader, long first)
      throws IOException, DecodeException {
    long offset = Contract.number(reader.raw(WORD), 0);
    long length = Contract.number(reader.raw(WORD), 0);
    if (offset != WORD || length > reader.remaining()) {
      throw new DecodeException("it is not a byte string");
    }
    CanonicalReader content = new CanonicalReader(reader.raw((int) length));
    reader.raw(Math.floorMod(-length, WORD));
    reader.end();
    List<L1Message> messages = L1Message.readAll(content, first);
    content.end();
    return messages;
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
