package io.hotshot4j.runtime.internal.record;

import io.hotshot4j.api.app.DurableState;
import io.hotshot4j.api.storage.ConsensusStorage;
import io.hotshot4j.api.storage.Durability;
import io.hotshot4j.api.storage.WriteBatch;
import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.CanonicalReader;
import io.hotshot4j.api.types.CanonicalWriter;
import io.hotshot4j.api.types.DecodeException;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.PublicKey;
import io.hotshot4j.core.safety.SafetyRecord;
import io.hotshot4j.runtime.internal.wire.FormatVersionReader;
import io.hotshot4j.transport.PeerId;
import java.io.IOException;
import java.util.Optional;

/**
 * The stored safety record, with the network and the key that the storage belongs to.
 *
 * @param genesis hash of the network's genesis, or {@link Hash#ZERO} until a node has started here
 * @param key the key this storage belongs to
 * @param record absent in the storage of a node that has never been allowed to sign
 * @param lost whether the member is known to have had a record, so that it bootstraps no network
 * @param doubt the mark of a storage that may have been rolled back. With one, {@code record} is
 *     absent and {@code lost} is true, so code that ignores the mark never trusts the record
 * @param instructions the operator's instructions for the next start
 */
public record StoredSafety(
    Hash genesis,
    PublicKey key,
    Optional<SafetyRecord> record,
    boolean lost,
    Optional<Doubt> doubt,
    StartInstructions instructions) {
  /** The placeholder for a key that is not known yet. */
  public static final PublicKey NOBODY = new PublicKey(Bytes.wrap(new byte[1]));

  /** The state of a storage on which no node has started. */
  public static final StoredSafety EMPTY = new StoredSafety(Hash.ZERO, NOBODY, Optional.empty());

  private static final int VERSION = 1;
  private static final int WITH_INSTRUCTIONS = 2;
  private static final int NONE = 0;
  private static final int PRESENT = 1;
  private static final int LOST = 2;
  private static final int IN_DOUBT = 3;
  private static final int FIXED_BYTES = 1 + Hash.LENGTH + Integer.BYTES + 1;

  /**
   * The mark of a storage whose log was found behind the application's database.
   *
   * @param database the highest such database
   * @param record the record that the storage had when it was marked, if any
   */
  public record Doubt(DurableState database, Optional<SafetyRecord> record) {}

  /** Creates the state of a storage that is not marked. */
  public StoredSafety(Hash genesis, PublicKey key, Optional<SafetyRecord> record, boolean lost) {
    this(genesis, key, record, lost, Optional.empty(), StartInstructions.NONE);
  }

  /** Creates the state of a marked storage. */
  public StoredSafety(Hash genesis, PublicKey key, Doubt doubt) {
    this(genesis, key, Optional.empty(), true, Optional.of(doubt), StartInstructions.NONE);
  }

  /** Creates the state of a node that has not lost a record. */
  public StoredSafety(Hash genesis, PublicKey key, Optional<SafetyRecord> record) {
    this(genesis, key, record, false);
  }

  /** Returns the record, even if it is in doubt. */
  public Optional<SafetyRecord> recordEvenInDoubt() {
    return record.or(() -> doubt.flatMap(Doubt::record));
  }

  /** Returns the state of a founder that has signed nothing yet. */
  public static StoredSafety initial(Genesis genesis, PublicKey key) {
    return new StoredSafety(
        genesis.hash(), key, Optional.of(SafetyRecord.initial(genesis.quorumCertificate())));
  }

  /** Returns a copy with these instructions. */
  public StoredSafety with(StartInstructions next) {
    return new StoredSafety(genesis, key, record, lost, doubt, next);
  }

  /** Opens a storage on which no node runs, and stores this state durably. */
  public void writeTo(ConsensusStorage storage) throws IOException {
    storage.recover();
    storage
        .append(WriteBatch.ofSafetyRecord(encoded()), Durability.SYNCED)
        .toCompletableFuture()
        .join();
  }

  /** The stored form. */
  public Bytes encoded() {
    Bytes rest = recordEvenInDoubt().map(SafetyRecord::encoded).orElse(Bytes.EMPTY);
    var writer = new CanonicalWriter(FIXED_BYTES + key.encoded().length() + rest.length());
    if (instructions.equals(StartInstructions.NONE)) {
      writer.u8(VERSION);
    } else {
      instructions.write(writer.u8(WITH_INSTRUCTIONS));
    }
    writer.hash(genesis).bytes(key.encoded());
    if (doubt.isPresent()) {
      write(writer.u8(IN_DOUBT), doubt.get().database());
    } else {
      int absence = lost ? LOST : NONE;
      writer.u8(record.isPresent() ? PRESENT : absence);
    }
    return writer.raw(rest).toBytes();
  }

  /** Decodes the result of {@link #encoded}. */
  public static StoredSafety decode(Bytes encoded) throws DecodeException {
    CanonicalReader reader = new CanonicalReader(encoded);
    int version = FormatVersionReader.read(reader, "safety state", WITH_INSTRUCTIONS);
    StartInstructions instructions =
        version == WITH_INSTRUCTIONS ? StartInstructions.read(reader) : StartInstructions.NONE;
    return read(reader).with(instructions);
  }

  private static StoredSafety read(CanonicalReader reader) throws DecodeException {
    Hash genesis = reader.hash();
    PublicKey key = readKey(reader);
    int present = reader.u8();
    if (present > IN_DOUBT) {
      throw new DecodeException("a presence flag must be 0 to 3, not " + present);
    }
    if (present == IN_DOUBT) {
      return new StoredSafety(genesis, key, readDoubt(reader));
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

  private static Doubt readDoubt(CanonicalReader reader) throws DecodeException {
    DurableState database = readDatabase(reader);
    Bytes rest = reader.raw(reader.remaining());
    return new Doubt(
        database, rest.isEmpty() ? Optional.empty() : Optional.of(SafetyRecord.decode(rest)));
  }

  static PublicKey readKey(CanonicalReader reader) throws DecodeException {
    Bytes encoded = reader.bytes(PeerId.MAX_LENGTH, "length of a public key");
    if (encoded.isEmpty()) {
      throw new DecodeException("a public key must not be empty");
    }
    return new PublicKey(encoded);
  }

  static void write(CanonicalWriter writer, DurableState database) {
    writer.i64(database.height().value()).hash(database.commitment());
  }

  static DurableState readDatabase(CanonicalReader reader) throws DecodeException {
    long height = reader.counter("a database's height");
    Hash commitment = reader.hash();
    if (height < 1 || commitment.equals(Hash.ZERO)) {
      throw new DecodeException(
          "a database's height must be positive, and its commitment not zero");
    }
    return new DurableState(new BlockHeight(height), commitment);
  }
}
