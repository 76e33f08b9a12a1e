package io.hotshot4j.examples.sequencer.state;

import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Membership;
import io.hotshot4j.api.types.PublicKey;
import io.hotshot4j.examples.sequencer.node.SequencerException;
import io.hotshot4j.examples.sequencer.node.StateDirectory;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * Backs up and restores a node's state. A backup never includes the safety record, because the node
 * may sign more afterwards. A restored member therefore rejoins automatically.
 */
public final class StateBackup {
  /**
   * The result of a restore.
   *
   * @param present the epoch that follows the last block
   * @param member the node's public key, if known
   * @param hasKey whether the backup included the private key
   * @param needsForce whether the node is a member without which the others are not a quorum
   * @param smallNetwork whether the network has such a member, which this backup can also replace
   */
  public record Restored(
      ChainReport chain,
      Membership present,
      Optional<PublicKey> member,
      boolean hasKey,
      boolean needsForce,
      boolean smallNetwork) {}

  private StateBackup() {}

  /** Writes a backup, optionally with the private key. The directory may be in use. */
  public static ChainReport write(Path directory, Path file, boolean withKey, Progress progress) {
    return NewFile.write(file, out -> ChainExport.backup(directory, out, withKey, progress));
  }

  /**
   * Verifies all checksums of a backup, then creates a state directory from it.
   *
   * @throws SequencerException if the directory is not empty or the file is damaged
   */
  public static Restored restore(Path file, Path directory, Progress progress) {
    requireEmpty(directory);
    checkAll(file, progress);
    try (InputStream in = open(file)) {
      ChainFileReader reader = reader(file, in);
      ChainReport chain = ChainImport.fill(file.toString(), reader, directory, true, progress);
      CertifiedBlocks.restore(reader.certified(), directory, reader.epochs());
      StateDirectory restored = StateDirectory.look(directory);
      reader.endSignatures().ifPresent(content -> write(restored.endSignatures(), content));
      // Last, since without the rest the node would take itself for a new one.
      reader.key().ifPresent(content -> write(restored.key(), content));
      Membership present = reader.epochs().at(new BlockHeight(chain.last()).next());
      List<PublicKey> indispensable = CertifiedBlocks.indispensable(present.committee()).toList();
      boolean needsForce = reader.member().filter(indispensable::contains).isPresent();
      return new Restored(
          chain,
          present,
          reader.member(),
          reader.key().isPresent(),
          needsForce,
          !indispensable.isEmpty());
    } catch (IOException e) {
      throw new SequencerException("cannot read " + file + ": " + e, e);
    }
  }

  private static void write(Path file, Bytes content) {
    NewFile.write(
        file,
        out -> {
          out.write(content.toByteArray());
          return content.length();
        });
  }

  private static void requireEmpty(Path directory) {
    if (!StateDirectory.isUnused(directory)) {
      throw new SequencerException(
          directory + " is not empty: specify a new directory, or move its contents away");
    }
  }

  private static void checkAll(Path file, Progress progress) {
    try (InputStream in = open(file)) {
      ChainFileReader reader = reader(file, in);
      long total = reader.last() - reader.first() + 1;
      for (long done = 1; reader.next().isPresent(); done++) {
        progress.at("backup blocks read", done, total);
      }
    } catch (IOException e) {
      throw new SequencerException("cannot read " + file + ": " + e, e);
    }
  }

  private static ChainFileReader reader(Path file, InputStream in) {
    return new ChainFileReader(file.toString(), in, ChainFile.Kind.BACKUP);
  }

  private static InputStream open(Path file) throws IOException {
    return new BufferedInputStream(Files.newInputStream(file), 1 << 20);
  }
}
