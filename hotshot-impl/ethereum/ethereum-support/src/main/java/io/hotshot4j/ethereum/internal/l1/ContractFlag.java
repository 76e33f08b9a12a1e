package io.hotshot4j.ethereum.internal.l1;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.ethereum.internal.http.RpcErrorException;
import io.hotshot4j.ethereum.internal.types.AbiWriter;
import io.hotshot4j.ethereum.internal.types.Keccak;
import io.hotshot4j.support.internal.json.Json;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * A fact that a contract records once and never takes back, such as that a withdrawal has been
 * paid.
 *
 * @param getter the signature of the function that returns a number other than 0 once it holds
 * @param key the getter's arguments, if it has any
 * @param event the signature of the event that is emitted when it begins to hold. Its first indexed
 *     arguments are the key
 */
public record ContractFlag(Contract contract, String getter, AbiWriter key, String event) {
  /**
   * How many blocks below L1's head the log search ends, so that even a lagging server has them.
   */
  private static final int DEPTH = 8;

  private static final int MAX_BLOCKS = 100_000;

  /** Returns whether the fact holds in the latest block, which a reorganization can replace. */
  public boolean isSet() throws IOException {
    return Contract.number(contract.read(getter, key, 1), 0) != 0;
  }

  /**
   * Returns whether the fact holds in the block with this tag or number; false if the contract does
   * not exist there.
   */
  public boolean isSetIn(String block) throws IOException {
    Optional<Bytes> value = contract.readAt(block, getter, key, 1);
    return value.isPresent() && Contract.number(value.get(), 0) != 0;
  }

  /**
   * Returns whether the fact holds in L1's finalized block. It also works with a provider that
   * lacks that block's state.
   */
  public boolean isFinal() throws IOException {
    try {
      return isSetIn(L1Header.FINALIZED);
    } catch (RpcErrorException _) {
      return wasSetIn(L1Header.read(contract.provider(), L1Header.FINALIZED).number());
    }
  }

  /** Like {@link #isFinal}, but needs only the latest block if the fact does not hold there. */
  public boolean isSetFinally() throws IOException {
    return isSet() && isFinal();
  }

  /**
   * Returns whether the fact held in the finalized block, without that block's state. It did if it
   * holds in a recent block, and the event has not been emitted since the finalized one.
   */
  private boolean wasSetIn(long finalized) throws IOException {
    long recent = Math.max(finalized, contract.provider().head() - DEPTH);
    if (recent - finalized > MAX_BLOCKS) {
      throw new IOException(
          "L1 has finalized none of its last %d blocks, so this needs a provider with old state"
              .formatted(MAX_BLOCKS));
    }
    List<Hash> topics = new ArrayList<>(List.of(Keccak.hash(Bytes.ofUtf8(event))));
    Bytes words = key.toBytes();
    for (int at = 0; at < words.length(); at += Hash.LENGTH) {
      topics.add(Hash.of(words.slice(at, Hash.LENGTH).toByteArray()));
    }
    return isSetIn(Json.quantity(recent))
        && LogSearch.newestFirst(contract, topics, finalized + 1, recent).nextFound().isEmpty();
  }
}
