package io.hotshot4j.sim.kit;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.CanonicalWriter;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Payload;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * Cheap simulated dispersal that remembers the data behind each commitment. Like real shares, its
 * shares verify against a commitment even if they do not encode a valid payload.
 */
public final class FakeVid {
  private final Map<Hash, Optional<Payload>> restored = new HashMap<>();

  /** Disperses a payload and returns the commitment to its shares. */
  public Hash disperse(Payload payload) {
    if (payload.encoded().isEmpty()) {
      return Hash.ZERO;
    }
    Hash commitment =
        CanonicalWriter.tagged("simulated dispersal", payload.encoded().length())
            .raw(payload.encoded())
            .sha256();
    restored.put(commitment, Optional.of(payload));
    return commitment;
  }

  /** Returns a commitment to shares from which no payload can be restored. */
  public Hash disperseNonsense(long salt) {
    Hash commitment = CanonicalWriter.tagged("simulated nonsense", 8).i64(salt).sha256();
    restored.put(commitment, Optional.empty());
    return commitment;
  }

  /** Returns a member's share for a commitment. */
  public Bytes share(Hash commitment, int member) {
    return new CanonicalWriter(8).i64(FakeCrypto.mix(commitment.prefix() ^ member)).toBytes();
  }

  /** Returns whether {@code share} is the member's share for the commitment. */
  public boolean verify(Hash commitment, int member, Bytes share) {
    return restored.containsKey(commitment) && share.equals(share(commitment, member));
  }

  /** Returns the payload that enough shares would restore, if it matches the commitment. */
  public Optional<Payload> restore(Hash commitment) {
    return restored.getOrDefault(commitment, Optional.empty());
  }
}
