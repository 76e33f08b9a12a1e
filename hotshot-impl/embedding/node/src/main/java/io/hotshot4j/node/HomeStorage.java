package io.hotshot4j.node;

import io.hotshot4j.api.storage.ForwardingStorage;
import io.hotshot4j.api.storage.RecoveredState;
import io.hotshot4j.api.types.DecodeException;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.api.types.PublicKey;
import io.hotshot4j.node.internal.Ownership;
import io.hotshot4j.node.internal.Platform;
import io.hotshot4j.runtime.StoredRecords;
import io.hotshot4j.support.internal.warmup.NodeLog;
import java.io.IOException;
import java.util.Optional;

/** The storage in a home, which reports a key or genesis that it was not written with. */
final class HomeStorage extends ForwardingStorage {
  private static final NodeLog LOG = new NodeLog(HomeStorage.class);

  private final Ownership ownership;
  private final Genesis genesis;
  private final PublicKey key;

  HomeStorage(Platform platform, NodeHome home, Genesis genesis, PublicKey key) throws IOException {
    super(platform.openStorage(home.consensus()));
    this.ownership = new Ownership(home.consensus(), home.keyFile(), home.genesisFile());
    this.genesis = genesis;
    this.key = key;
  }

  /** The engine makes the same checks, but does not know the files. */
  @Override
  public RecoveredState recover() throws IOException {
    RecoveredState state = super.recover();
    try {
      if (state.safetyRecord().isPresent()) {
        check(StoredRecords.signed(state.safetyRecord().get()));
      }
    } catch (DecodeException e) {
      // The engine refuses such a record, or discards it to rejoin.
    }
    return state;
  }

  /** A node that has signed nothing may get a new key. */
  private void check(StoredRecords.Signed signed) throws IOException {
    ownership.requireGenesis(signed, genesis);
    Optional<String> other = ownership.otherKey(signed, key);
    if (other.isPresent() && signed.votes().isPresent()) {
      throw new IOException(other.get() + ". Each member needs its own storage");
    }
    other.ifPresent(
        why ->
            LOG.get()
                .warn(
                    "this node's key has changed: {}. Unless you changed the key on purpose, stop the"
                        + " node and give it the right key; the key file may be damaged, or the data may be"
                        + " another node's",
                    why));
  }
}
