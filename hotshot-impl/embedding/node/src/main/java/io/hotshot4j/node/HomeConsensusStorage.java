package io.hotshot4j.node;

import io.hotshot4j.api.storage.ForwardingStorage;
import io.hotshot4j.api.storage.RecoveredState;
import io.hotshot4j.api.types.DecodeException;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.api.types.PublicKey;
import io.hotshot4j.node.internal.CryptoAndStorageProvider;
import io.hotshot4j.node.internal.StorageOwnershipCheck;
import io.hotshot4j.runtime.internal.shared.StoredRecords;
import io.hotshot4j.support.internal.warmup.WarmUpAwareLog;
import java.io.IOException;
import java.util.Optional;

/**
 * The consensus storage in a node's home directory. Recovery checks that the stored state was
 * written with this node's genesis and key.
 */
final class HomeConsensusStorage extends ForwardingStorage {
  private static final WarmUpAwareLog LOG = new WarmUpAwareLog(HomeConsensusStorage.class);

  private final StorageOwnershipCheck ownership;
  private final Genesis genesis;
  private final PublicKey key;

  HomeConsensusStorage(
      CryptoAndStorageProvider platform, NodeHome home, Genesis genesis, PublicKey key)
      throws IOException {
    super(platform.openStorage(home.consensus()));
    this.ownership =
        new StorageOwnershipCheck(home.consensus(), home.keyFile(), home.genesisFile());
    this.genesis = genesis;
    this.key = key;
  }

  /**
   * Recovers the state, and checks its record of what the node has signed against this node's
   * genesis and key. The engine makes the same checks, but cannot name the files in its messages.
   */
  @Override
  public RecoveredState recover() throws IOException {
    RecoveredState state = super.recover();
    try {
      if (state.safetyRecord().isPresent()) {
        check(StoredRecords.signed(state.safetyRecord().get()));
      }
    } catch (DecodeException _) {
      // Ignores an undecodable record of what the node has signed. The engine then refuses to
      // start.
    }
    return state;
  }

  /**
   * Throws if the stored record of what the node has signed belongs to another genesis, or has
   * votes of another key. Only warns about another key that has signed nothing, because such a node
   * may get a new key.
   */
  private void check(StoredRecords.Signed signed) throws IOException {
    ownership.requireGenesis(signed, genesis);
    Optional<String> other = ownership.otherKey(signed, key);
    if (other.isPresent() && signed.votes().isPresent()) {
      throw new IOException(other.get() + ". Each member needs its own storage");
    }
    other.ifPresent(why ->
        LOG.get()
            .warn(
                "this node's key has changed: {}. Unless you changed the key on purpose, stop the"
                    + " node and give it the right key; the key file may be damaged, or the data may be"
                    + " another node's",
                why));
  }
}
