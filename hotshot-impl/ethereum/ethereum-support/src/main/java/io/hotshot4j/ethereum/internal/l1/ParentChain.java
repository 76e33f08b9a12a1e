package io.hotshot4j.ethereum.internal.l1;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.ethereum.internal.http.Rpc;
import io.hotshot4j.ethereum.internal.http.RpcErrorException;
import io.hotshot4j.ethereum.internal.http.RpcException;
import io.hotshot4j.support.internal.genesis.GenesisL1;
import io.hotshot4j.support.internal.json.Json;
import io.hotshot4j.support.internal.text.FailureText;
import java.io.IOException;
import java.net.URI;
import java.util.Map;
import java.util.OptionalLong;

/** Checks, before anything is deployed, that HotShot's contracts can run on the given L1. */
public final class ParentChain {
  /**
   * EVM code that tests the chain: it returns the chain id, the block number and the SHA-256 of no
   * bytes. It runs as creation code in {@code eth_call}, and is never deployed.
   */
  private static final String PROBE =
      "0x435f52" // mstore(0, number())
          + "60205f60205e" // mcopy(32, 0, 32)
          + "465f52" // mstore(0, chainid())
          + "602060405f5f60025afa50" // pop(staticcall(gas(), SHA-256, 0, 0, 64, 32))
          + "60605ff3"; // return(0, 96)

  private static final Bytes EMPTY_SHA_256 =
      Bytes.ofHex("e3b0c44298fc1c149afbf4c8996fb92427ae41e4649b934ca495991b7852b855");

  /**
   * The default {@link MessageQueue#step} on Anvil, in blocks. Anvil finalizes blocks one at a
   * time, so with a step of 1, committee members would seldom read up to the same L1 block.
   */
  private static final int ANVIL_STEP = 4;

  private ParentChain() {}

  /**
   * Returns the default {@link MessageQueue#step} for a new inbox or bridge contract: 4 blocks on
   * Anvil, and 1 elsewhere.
   */
  public static long defaultStep(Rpc l1) throws IOException {
    try {
      Json client = l1.call("web3_clientVersion");
      return client.isText() && client.text().startsWith("anvil") ? ANVIL_STEP : 1;
    } catch (RpcErrorException _) {
      return 1;
    }
  }

  /**
   * Throws unless L1 supports Cancun's opcodes and the SHA-256 precompile, as all contracts need.
   */
  public static void requireEvm(Rpc l1) throws IOException {
    probe(l1, "latest");
  }

  /**
   * Throws unless L1 passes {@link #requireEvm}, reports finalized blocks, and shows contracts the
   * same block number and chain id as JSON-RPC. Committee members need this to read an inbox,
   * bridge or stake table contract.
   */
  public static void requireFollowable(Rpc l1) throws IOException {
    // The call names its block, so a server that lags fails instead of returning another number.
    long head = l1.head();
    Bytes seen = probe(l1, Json.quantity(head));
    if (Contract.number(seen, 1) != head) {
      // Anvil runs a call in the next block if it mines that block meanwhile.
      seen = probe(l1, Json.quantity(head));
    }
    requireSame("block number", Contract.number(seen, 1), head);
    requireSame("chain id", Contract.number(seen, 0), l1.call("eth_chainId").counter());
    try {
      L1Header.read(l1, L1Header.FINALIZED);
    } catch (RpcException e) {
      throw unconfirmed("a finalized block", FailureText.text(e));
    }
  }

  /** Throws if the genesis names an L1, and the provider serves another. */
  public static void requireNamedBy(Rpc l1, Genesis genesis) throws IOException {
    OptionalLong named = GenesisL1.chainId(genesis);
    if (named.isPresent()) {
      long served = l1.call("eth_chainId").counter();
      if (served != named.getAsLong()) {
        throw new IOException(otherL1(l1.server(), served, named.getAsLong()));
      }
    }
  }

  static String otherL1(URI provider, long served, long named) {
    return ("%s serves the L1 with chain id %d, but the genesis is for chain id %d. Check the"
            + " provider's URL. To use another L1, create a new genesis, because the states that"
            + " members sign on one L1 would be valid on the other")
        .formatted(provider, served, named);
  }

  private static Bytes probe(Rpc l1, String block) throws IOException {
    String need = "the EVM of Cancun or later, with SHA-256";
    Bytes words;
    try {
      words = l1.call("eth_call", Map.of("data", PROBE), block).bytes();
    } catch (RpcErrorException e) {
      throw unconfirmed(need, FailureText.text(e));
    }
    if (words.length() != 96 || !words.slice(64, 32).equals(EMPTY_SHA_256)) {
      throw unconfirmed(need, l1.server() + " returned a wrong result for a test program");
    }
    return words;
  }

  private static void requireSame(String what, long inContracts, long reported) throws IOException {
    if (inContracts != reported) {
      throw new IOException(
          ("contracts on this L1 see the %s %d where JSON-RPC reports %d, so members could never"
                  + " follow them; use a chain on which the two agree, which excludes Arbitrum chains")
              .formatted(what, inContracts, reported));
    }
  }

  private static IOException unconfirmed(String need, String reason) {
    return new IOException(
        "cannot confirm that L1 has %s, which the contracts need: %s".formatted(need, reason));
  }
}
