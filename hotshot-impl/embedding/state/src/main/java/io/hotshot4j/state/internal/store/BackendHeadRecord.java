package io.hotshot4j.state.internal.store;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.CanonicalReader;
import io.hotshot4j.api.types.CanonicalWriter;
import io.hotshot4j.api.types.DecodeException;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.PublicKey;
import io.hotshot4j.state.internal.trie.TrieNodeLoader;
import io.hotshot4j.transport.PeerId;

/**
 * The backend's root record, which every write replaces. It identifies the stored version of the
 * state, its chain and its owner.
 *
 * @param owner the node that writes to the backend
 * @param revision a number that differs for each write
 * @param nextId the first id above the records of the state
 * @param firstStale the number of the oldest list of records that await deletion ({@link
 *     StaleRecordLists})
 * @param nextStale the number of the next such list
 */
record BackendHeadRecord(
    Hash genesis,
    PublicKey owner,
    long revision,
    StateVersion version,
    long nextId,
    long firstStale,
    long nextStale) {
  private static final int FORMAT = 1;

  /**
   * Returns the head record for the next write, with the next revision and these values of {@code
   * version}, {@code nextId}, {@code firstStale} and {@code nextStale}.
   */
  BackendHeadRecord next(StateVersion after, long id, long first, long next) {
    return new BackendHeadRecord(genesis, owner, revision + 1, after, id, first, next);
  }

  BackendHeadRecord ofChain(Hash other) {
    return new BackendHeadRecord(other, owner, revision, version, nextId, firstStale, nextStale);
  }

  Bytes encoded() {
    CanonicalWriter writer = new CanonicalWriter(256).u8(FORMAT);
    writer.hash(genesis).bytes(owner.encoded()).i64(revision);
    version.write(writer);
    return Checksum.seal(writer.i64(nextId).i64(firstStale).i64(nextStale));
  }

  static BackendHeadRecord decode(Bytes encoded, TrieNodeLoader nodes) throws DecodeException {
    CanonicalReader reader = Checksum.open(encoded);
    int format = reader.u8();
    if (format != FORMAT) {
      throw new BackendException(
          "The stored state has format %d, but this release reads %d. Run the release that wrote it"
              .formatted(format, FORMAT));
    }
    Hash genesis = reader.hash();
    Bytes key = reader.bytes(PeerId.MAX_LENGTH, "length of a key");
    if (key.isEmpty()) {
      throw new DecodeException("its key is empty");
    }
    PublicKey owner = new PublicKey(key);
    long revision = reader.i64();
    StateVersion version = StateVersion.read(reader, nodes);
    return new BackendHeadRecord(
        genesis, owner, revision, version, reader.i64(), reader.i64(), reader.i64());
  }
}
