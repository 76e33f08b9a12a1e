package io.hotshot4j.ethereum.internal.types;

import io.hotshot4j.api.types.Hash;
import java.util.List;

/**
 * An entry of an EIP-2930 access list.
 *
 * @param address an account
 * @param keys storage keys of that account
 */
public record AccessEntry(EthereumAddress address, List<Hash> keys) {
  /** Creates an entry with an immutable copy of {@code keys}. */
  public AccessEntry {
    keys = List.copyOf(keys);
  }
}
