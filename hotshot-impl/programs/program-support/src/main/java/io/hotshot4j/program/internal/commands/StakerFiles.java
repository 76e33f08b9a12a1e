package io.hotshot4j.program.internal.commands;

import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.crypto.KeyPair;
import io.hotshot4j.node.NodeHome;
import io.hotshot4j.program.internal.ProgramException;
import io.hotshot4j.program.internal.members.GenesisFile;
import io.hotshot4j.settlement.StakeTable;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options that give a staker's key, the network's genesis and a node's API. */
final class StakerFiles {
  @Option(
      names = "--home",
      paramLabel = "DIRECTORY",
      description =
          "Home or storage directory of the node, for its key and genesis. It may be in use.")
  private @Nullable Path home;

  @Option(
      names = "--key",
      paramLabel = "KEY",
      description = "Private key file of the member, if that is not in --home.")
  private @Nullable Path key;

  @Option(names = "--key-password-file", paramLabel = "FILE", description = MemberKey.PASSWORD_HELP)
  private @Nullable Path passwordFile;

  @Option(
      names = "--genesis",
      paramLabel = "FILE",
      description = "Genesis file of the network to which the table must belong.")
  private @Nullable Path genesis;

  @Option(
      names = "--node",
      split = ",",
      paramLabel = "URL",
      converter = NodeUrl.Http.class,
      description =
          "HTTP API of a node that you trust, for the members of epochs after the first."
              + " If the node's program has --operator-port, use that port.")
  private List<URI> nodes = new ArrayList<>();

  StakeTable.Builder addTo(StakeTable.Builder table) {
    Optional<Genesis> known =
        genesis != null
            ? Optional.of(GenesisFile.read(genesis))
            : home().flatMap(NodeHome::genesis);
    known.ifPresent(table::genesis);
    return table.nodes(nodes);
  }

  /**
   * Reads the member's key from {@code --key} or else the directory {@code --home}, if there is
   * one. Unlike a starting node, it never generates a missing key.
   */
  Optional<KeyPair> key(StakeCommand command) {
    return Optional.ofNullable(key)
        .or(() -> home().map(NodeHome::keyFile).filter(Files::exists))
        .map(file -> MemberKey.read(file, passwordFile, command));
  }

  KeyPair requiredKey(StakeCommand command) {
    return key(command)
        .orElseThrow(() ->
            new ProgramException("give the member's key with --key, or a --home that has one"));
  }

  private Optional<NodeHome> home() {
    if (home != null && !Files.isDirectory(home)) {
      throw new ProgramException("--home: " + home + " is not a directory");
    }
    return Optional.ofNullable(home).map(NodeHome::of);
  }
}
