package io.hotshot4j.node.chain;

import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Committee;
import io.hotshot4j.api.types.Membership;
import io.hotshot4j.api.types.PublicKey;
import io.hotshot4j.node.NodeException;
import io.hotshot4j.node.NodeHome;
import io.hotshot4j.support.internal.file.NewFile;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/**
 * Restores a backup. It has no safety record, because the node may have signed more afterwards. The
 * restored storage marks the record as lost, so a member rejoins before it signs.
 */
record Restore(ChainReport chain, Membership present, Optional<PublicKey> member, boolean hasKey)
    implements Restored {

  /** Verifies all checksums of a backup, then fills an empty home from it. */
  static Restored run(NodeHome home, Settings settings, Path file) throws IOException {
    if (!home.isUnused()) {
      throw new NodeException(
          home.path() + " is not empty: specify a new directory, or move its contents away");
    }
    try (InputStream in = Files.newInputStream(file)) {
      var reader = new ChainFileReader(file.toString(), in, ChainFile.Kind.BACKUP, settings);
      for (long done = 1; reader.next().isPresent(); done++) {
        settings.progress.at("backup blocks read", done, reader.last - reader.first + 1);
      }
      reader.finish((offset, chunk) -> {});
    } catch (IOException e) {
      throw new NodeException("cannot read " + file + ": " + e, e);
    }
    try (InputStream in = Files.newInputStream(file)) {
      var reader = new ChainFileReader(file.toString(), in, ChainFile.Kind.BACKUP, settings);
      ChainReport chain = ChainImport.run(home, settings, reader);
      write(
          home.path().resolve(ChainFile.END_SIGNATURES_FILE),
          reader.extra(ChainFile.END_SIGNATURES));
      // Last, because a node that finds only its key behaves as a new one.
      Optional<Bytes> key = reader.extra(ChainFile.KEY);
      write(home.keyFile(), key);
      Membership present = reader.epochs.at(new BlockHeight(chain.last()).next());
      return new Restore(chain, present, reader.member(), key.isPresent());
    }
  }

  private static void write(Path file, Optional<Bytes> content) throws IOException {
    if (content.isPresent()) {
      NewFile.write(file, out -> out.write(content.get().toByteArray()));
    }
  }

  @Override
  public boolean needsForce() {
    Committee committee = present.committee();
    return member
        .filter(key -> committee.indexOf(key).stream().anyMatch(committee::isInEveryQuorum))
        .isPresent();
  }
}
