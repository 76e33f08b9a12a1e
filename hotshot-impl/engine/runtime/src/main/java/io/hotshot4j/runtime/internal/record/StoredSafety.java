package io.hotshot4j.runtime.internal.record;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.CanonicalReader;
import io.hotshot4j.api.types.CanonicalWriter;
import io.hotshot4j.api.types.DecodeException;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.PublicKey;
import io.hotshot4j.core.safety.SafetyRecord;
import io.hotshot4j.runtime.internal.wire.FormatVersionReader;
import io.hotshot4j.transport.PeerId;
import java.util.Optional;

/**
 * The stored safety record, with the network and the key that the storage belongs to.
 *
 * @param genesis hash of the network's genesis
 * @param key the key this storage belongs to
 * @param record absent in the storage of a node that has never been allowed to sign
 * @param lost whether the member is known to have had a record, so that it bootstraps no network
 */
public record StoredSafety(
    Hash genesis, PublicKey key, Optional<SafetyRecord> record, boolean lost) {
  /** The placeholder for a key that is not known yet. */
  public static final PublicKey NOBODY = new PublicKey(Bytes.wrap(new byte[1]));

  private static final int VERSION = 1;
  private static final int NONE = 0;
  private static final int PRESENT = 1;
  private static final int LOST = 2;
  private static final int FIXED_BYTES = 1 + Hash.LENGTH + Integer.BYTES + 1;

  /** Creates the state of a node that has not lost a record. */
  public StoredSafety(Hash genesis, PublicKey key, Optional<SafetyRecord> record) {
    this(genesis, key, record, false);
  }

  /** The stored form. */
  public Bytes encoded() {
    Bytes rest = record.map(SafetyRecord::encoded).orElse(Bytes.EMPTY);
    int absence = lost ? LOST : NONE;
    return new CanonicalWriter(FIXED_BYTES + key.encoded().length() + rest.length())
        .u8(VERSION)
        .hash(genesis)
        .bytes(key.encoded())
        .u8(record.isPresent() ? PRESENT : absence)
        .raw(rest)
        .toBytes();
  }

  /** Decodes the result of {@link #encoded}. */
  public static StoredSafety decode(Bytes encoded) throws DecodeException {
    CanonicalReader reader = new CanonicalReader(encoded);
    FormatVersionReader.read(reader, "safety state", VERSION);
    Hash genesis = reader.hash();
    Bytes encodedKey = reader.bytes(PeerId.MAX_LENGTH, "length of a public key");
    if (encodedKey.isEmpty()) {
      throw new DecodeException("a public key must not be empty");
    }
    PublicKey key = new PublicKey(encodedKey);
    int present = reader.u8();
    if (present > LOST) {
      throw new DecodeException("a presence flag must be 0 to 2, not " + present);
    }
    Bytes rest = reader.raw(reader.remaining());
    if (present == PRESENT) {
      return new StoredSafety(genesis, key, Optional.of(SafetyRecord.decode(rest)));
    }
    if (!rest.isEmpty()) {
      throw new DecodeException(rest.length() + " unexpected trailing bytes");
    }
    return new StoredSafety(genesis, key, Optional.empty(), present == LOST);
  }
}
