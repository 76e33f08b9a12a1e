package io.hotshot4j.state.internal.store;

import io.hotshot4j.api.storage.StateBackend;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.CanonicalReader;
import io.hotshot4j.api.types.CanonicalWriter;
import io.hotshot4j.api.types.DecodeException;
import io.hotshot4j.api.types.Hash;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;

/** The record of a block's writes, from which a version between two flushes is rebuilt. */
final class BlockWritesRecord {
  private static final int MAX_BYTES = StateBackend.MAX_RECORD_BYTES - Hash.LENGTH;

  private BlockWritesRecord() {}

  /** Returns the record, or empty if it would be too long. */
  static Optional<Bytes> encode(SortedMap<Bytes, Optional<Bytes>> writes) {
    long length = 0;
    for (Map.Entry<Bytes, Optional<Bytes>> write : writes.entrySet()) {
      length += 9L + write.getKey().length() + write.getValue().orElse(Bytes.EMPTY).length();
    }
    if (length > MAX_BYTES) {
      return Optional.empty();
    }
    CanonicalWriter record = new CanonicalWriter((int) length + Hash.LENGTH);
    writes.forEach((key, value) ->
        record.bytes(key).u8(value.isPresent() ? 1 : 0).bytes(value.orElse(Bytes.EMPTY)));
    return Optional.of(Checksum.seal(record));
  }

  /** Adds the writes of a record to those of earlier blocks. */
  static void decode(Bytes record, Map<Bytes, Optional<Bytes>> writes) throws DecodeException {
    CanonicalReader reader = Checksum.open(record);
    while (reader.remaining() > 0) {
      Bytes key = reader.bytes(MAX_BYTES, "length of a key");
      boolean isPresent = reader.u8() == 1;
      Bytes value = reader.bytes(MAX_BYTES, "length of a value");
      writes.put(key, isPresent ? Optional.of(value) : Optional.empty());
    }
  }
}
