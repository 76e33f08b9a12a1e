package io.hotshot4j.state.internal.exec;

import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Committee;
import io.hotshot4j.api.types.PublicKey;
import io.hotshot4j.state.machine.Store;
import java.util.Optional;

/** The store that a state machine is given. */
final class Writing extends Reading implements Store {
  private final Committees committees;
  private final Optional<PublicKey> client;

  Writing(Overlay overlay, BlockHeight height, Committees committees, Optional<PublicKey> client) {
    super(overlay, height);
    this.committees = committees;
    this.client = client;
  }

  @Override
  public void put(Bytes key, Bytes value) {
    requireAtMost("key", key, MAX_KEY_BYTES);
    requireAtMost("value", value, MAX_VALUE_BYTES);
    // The value may be a slice, which would keep its whole block in memory.
    set(key, Optional.of(Bytes.wrap(value.toByteArray())));
  }

  @Override
  public void delete(Bytes key) {
    if (key.length() <= MAX_KEY_BYTES) {
      set(key, Optional.empty());
    }
  }

  @Override
  public void nameCommittee(Committee next) {
    committees.name(next);
  }

  @Override
  public boolean approveCommittee(Committee next) {
    return committees.approve(
        client.orElseThrow(() -> new IllegalArgumentException("the genesis has no client")), next);
  }

  private void set(Bytes key, Optional<Bytes> value) {
    if (client.isPresent() && overlay.bytesSinceBegin() >= MAX_WRITTEN_BYTES) {
      throw new IllegalStateException(
          "a transaction cannot write any more after " + MAX_WRITTEN_BYTES + " bytes; split it");
    }
    overlay.set(Space.APPLICATION.key(key), value);
  }

  private static void requireAtMost(String what, Bytes bytes, int limit) {
    if (bytes.length() > limit) {
      throw new IllegalArgumentException(
          "a " + what + " may have at most " + limit + " bytes, not " + bytes.length());
    }
  }
}
