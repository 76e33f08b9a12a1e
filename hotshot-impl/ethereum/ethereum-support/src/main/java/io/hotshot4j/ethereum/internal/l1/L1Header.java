package io.hotshot4j.ethereum.internal.l1;

import io.hotshot4j.api.types.Hash;
import io.hotshot4j.ethereum.internal.http.Rpc;
import io.hotshot4j.ethereum.internal.http.RpcErrorException;
import io.hotshot4j.ethereum.internal.http.RpcException;
import io.hotshot4j.support.internal.json.Json;
import io.hotshot4j.support.internal.json.JsonException;
import io.hotshot4j.support.internal.text.FailureText;
import java.io.IOException;

/** The number, hash and timestamp of an L1 block. */
public record L1Header(long number, Hash hash, long timeSeconds) {
  /** The JSON-RPC block tag for the latest finalized block. */
  public static final String FINALIZED = "finalized";

  /** Fetches the header of the L1 block with this number. */
  public static L1Header read(Rpc provider, long number) throws IOException {
    L1Header block = read(provider, Json.quantity(number));
    if (block.number() != number) {
      throw Contract.malformed(
          provider.server(), "block " + number, "it is block " + block.number());
    }
    return block;
  }

  /** Fetches the header of the L1 block with this JSON-RPC tag, such as {@code latest}. */
  public static L1Header read(Rpc provider, String tag) throws IOException {
    String advice =
        tag.equals(FINALIZED)
            ? "; check that it is in sync, that its consensus client runs, and that L1 finalizes"
            : "; use a provider that is in sync and has not pruned this block";
    Json block;
    try {
      block = provider.call("eth_getBlockByNumber", tag, false);
    } catch (RpcErrorException e) {
      throw e.mentions("unknown block|block not found|prun")
          ? e.withMessage(e.getMessage() + advice)
          : e;
    }
    if (block.isNull()) {
      throw new RpcException(
          "%s does not have the block %s%s".formatted(provider.server(), tag, advice));
    }
    try {
      return new L1Header(
          block.field("number").counter(),
          block.field("hash").hash(),
          block.field("timestamp").counter());
    } catch (JsonException e) {
      throw Contract.malformed(provider.server(), "block " + tag, FailureText.text(e));
    }
  }

  /**
   * Throws unless the hash that a provider reports for an L1 block, {@code found}, equals the one
   * that the HotShot chain has recorded for it, {@code decided}.
   */
  public static void requireSame(long number, Hash decided, Hash found) throws L1Fault {
    if (!found.equals(decided)) {
      throw new L1Fault(
          L1Fault.Kind.OTHER_HISTORY,
          ("the chain has L1 block %d with the hash %s, but the provider has %s; either the provider"
                  + " is wrong, or L1 has reverted a finalized block")
              .formatted(number, decided, found));
    }
  }
}
