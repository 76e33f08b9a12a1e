package io.hotshot4j.query.internal.shared;

import io.hotshot4j.api.storage.ConsensusStorage;
import io.hotshot4j.api.storage.StoredBlock;
import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.DecodeException;
import io.hotshot4j.api.types.Payload;
import io.hotshot4j.light.BlockTree;
import io.hotshot4j.light.NamespaceTree;
import io.hotshot4j.query.DecidedLog;
import io.hotshot4j.query.QueryException;
import io.hotshot4j.query.Retention;
import io.hotshot4j.runtime.internal.shared.StoredRecords;
import io.hotshot4j.support.internal.file.PrivateFiles;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.LongConsumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads decided blocks from the consensus storage, and caches the Merkle tree of those blocks in a
 * file. The file is only a shortcut that is verified before use, so it is not synced. Thread-safe.
 *
 * @param repair gets the height of each block that a read finds damaged or without its payload
 * @param retention which blocks the node keeps. Only a node that prunes can replace an unreadable
 *     block with a snapshot when it starts
 */
public record StoredChain(
    ConsensusStorage storage, Optional<Path> file, LongConsumer repair, Retention retention)
    implements DecidedLog {
  private static final Logger LOG = LoggerFactory.getLogger(StoredChain.class);

  @Override
  public Optional<Entry> at(long height) {
    try {
      Optional<StoredBlock> stored = storage.decided(new BlockHeight(height));
      if (stored.isEmpty()) {
        return Optional.empty();
      }
      Entry entry = decode(stored.get());
      if (entry.payload().isEmpty()) {
        repair.accept(height);
      }
      return Optional.of(entry);
    } catch (UncheckedIOException e) {
      repair.accept(height);
      throw e;
    } catch (DecodeException e) {
      repair.accept(height);
      throw new QueryException(
          "cannot fill the query database: block " + height + " in the log is damaged", e);
    }
  }

  @Override
  public boolean hasItsFiles() {
    return storage.lostFiles().isEmpty();
  }

  private static Entry decode(StoredBlock stored) throws DecodeException {
    StoredRecords.Kept kept = StoredRecords.block(stored.block());
    Optional<Payload> payload = Optional.empty();
    if (kept.payload().isPresent()) {
      Payload decoded = Payload.decode(kept.payload().get(), Integer.MAX_VALUE);
      payload = Optional.of(NamespaceTree.orderError(decoded).isEmpty() ? decoded : Payload.EMPTY);
    }
    return new Entry(kept.block(), StoredRecords.proof(stored.proof()), payload);
  }

  @Override
  public Optional<BlockTree> saved() {
    try {
      return file.isEmpty()
          ? Optional.empty()
          : Optional.of(BlockTree.decode(Bytes.wrap(Files.readAllBytes(file.get()))));
    } catch (IOException | DecodeException e) {
      LOG.debug("no usable block tree in {}: {}", file, e.toString());
      return Optional.empty();
    }
  }

  @Override
  public void save(BlockTree tree) {
    try {
      // Saving an empty tree makes the next start read the unreadable block. Without snapshots that
      // start could fail, so keep the old tree, and the node goes on voting.
      if (file.isPresent() && (!retention.isAll() || tree.size() > 0)) {
        Files.write(PrivateFiles.prepare(file.get()), tree.encoded().toByteArray());
      }
    } catch (IOException e) {
      LOG.debug("cannot save the block tree in {}: {}", file, e.toString());
    }
  }
}
