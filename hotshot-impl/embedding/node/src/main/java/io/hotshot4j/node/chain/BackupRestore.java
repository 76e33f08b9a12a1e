package io.hotshot4j.node.chain;

import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Committee;
import io.hotshot4j.api.types.Membership;
import io.hotshot4j.api.types.PublicKey;
import io.hotshot4j.ethereum.internal.shared.HomeFileNames;
import io.hotshot4j.node.NodeException;
import io.hotshot4j.node.NodeHome;
import io.hotshot4j.support.internal.file.DurableFiles;
import io.hotshot4j.support.internal.file.OwnerOnlyFileCreator;
import io.hotshot4j.support.internal.file.PrivateFiles;
import io.hotshot4j.support.internal.text.FailureText;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Restores a backup, and holds the result. A backup has no safety record (the record of what the
 * node has signed), because the node may have signed more afterwards. The restored storage marks
 * the record as lost, so a member first learns from the others in which views it may sign.
 */
record BackupRestore(
    ChainReport chain, Membership present, Optional<PublicKey> member, boolean hasKey)
    implements Restored {
  private static final Set<String> HARMLESS =
      Set.of("key.pem", HomeFileNames.NEW_KEY, "genesis.json", "lost+found", "lock", "lock.jvm");

  /**
   * Verifies all checksums of a backup, then restores it into a data directory in which no node has
   * run.
   */
  static Restored run(NodeHome home, ChainToolSettings settings, Path file) throws IOException {
    requireNoState(home);
    boolean hadKey = Files.exists(home.keyFile());
    try (InputStream in = Files.newInputStream(file)) {
      var reader = new ChainFileReader(file.toString(), in, ChainFileFormat.Kind.BACKUP, settings);
      for (long done = 1; reader.next().isPresent(); done++) {
        settings.progress.at("backup blocks read", done, reader.last - reader.first + 1);
      }
      reader.finish((_, _) -> {});
      if (hadKey) {
        requireSameKey(home, reader);
      }
    } catch (IOException e) {
      throw new NodeException("cannot read " + file + ": " + FailureText.describe(e), e);
    }
    try (InputStream in = Files.newInputStream(file)) {
      var reader = new ChainFileReader(file.toString(), in, ChainFileFormat.Kind.BACKUP, settings);
      Optional<Bytes> key = reader.extra(ChainFileFormat.KEY);
      ChainReport chain =
          ChainImport.run(
              home,
              settings,
              reader,
              () -> {
                copyFiles(home, settings, file);
                SettlementTreeFromBackup.install(
                    home.path(),
                    reader
                        .extra(ChainFileFormat.SNAPSHOT)
                        .flatMap(it -> StoredSnapshot.of(it).certifiedTree(reader.epochs)));
                // Write the key last, so that an interrupted restore never leaves only the key: a
                // node that finds nothing else behaves as a new one.
                if (key.isPresent() && !hadKey) {
                  OwnerOnlyFileCreator.write(
                      home.keyFile(), out -> out.write(key.get().toByteArray()));
                }
              });
      Membership present = reader.epochs.at(new BlockHeight(chain.last()).next());
      return new BackupRestore(chain, present, reader.member(), hadKey || key.isPresent());
    }
  }

  /**
   * Throws if the data directory contains node state. The key and the genesis are allowed, because
   * an operator keeps them separately from the backups.
   */
  private static void requireNoState(NodeHome home) throws IOException {
    if (home.isUnused()) {
      return;
    }
    try (Stream<Path> files = Files.list(home.path())) {
      Optional<String> other =
          files
              .map(file -> file.getFileName().toString())
              .filter(name -> !name.startsWith(".") && !HARMLESS.contains(name))
              .sorted()
              .findFirst();
      if (other.isPresent()) {
        throw new NodeException(
            ("%s is not empty: it contains %s. Specify a new directory, or move away everything"
                    + " but key.pem and genesis.json")
                .formatted(home.path(), other.get()));
      }
    }
  }

  /**
   * Throws if the key in the data directory is not that of the node that was backed up. An
   * encrypted key can be compared only if its password is known, or with a copy in the backup.
   */
  private static void requireSameKey(NodeHome home, ChainFileReader backup) throws IOException {
    Optional<Bytes> copy = backup.extra(ChainFileFormat.KEY);
    if (copy.isPresent() && copy.get().equals(Bytes.wrap(Files.readAllBytes(home.keyFile())))) {
      return;
    }
    Optional<PublicKey> key = AuxiliaryFileChecks.key(home);
    if (key.isEmpty() && copy.isPresent()) {
      throw new NodeException(
          "%s is encrypted and differs from the key file in %s: move it away to restore that one"
              .formatted(home.keyFile(), backup.name));
    }
    if (key.isPresent() && backup.member().isPresent() && !key.equals(backup.member())) {
      throw new NodeException(
          ("%s is the key of node %s, but %s is a backup of node %s: use the matching backup or"
                  + " key. To give this node the other's blocks, move key.pem away, restore, and"
                  + " put it back")
              .formatted(home.keyFile(), key.get(), backup.name, backup.member().get()));
    }
  }

  private static void copyFiles(NodeHome home, ChainToolSettings settings, Path backup)
      throws IOException {
    ChainFileReader.FileSink files =
        (name, content) -> {
          Path file = home.path().toAbsolutePath().resolve(SettlementTreeFromBackup.placeOf(name));
          DurableFiles.createDirectories(file.resolveSibling(""));
          // Overwrite, because a file that was replaced during the backup may be listed twice. The
          // temporary file needs a unique name, because an extension may have a file NAME.new.
          DurableFiles.write(file, content);
        };
    try (InputStream in = Files.newInputStream(backup)) {
      var _ =
          new ChainFileReader(backup.toString(), in, ChainFileFormat.Kind.BACKUP, settings, files);
    }
    PrivateFiles.restrictDirectory(home.path(), "extensions");
  }

  @Override
  public boolean needsForce() {
    Committee committee = present.committee();
    return member
        .filter(key -> committee.indexOf(key).stream().anyMatch(committee::isInEveryQuorum))
        .isPresent();
  }
}
