package io.hotshot4j.examples.sequencer.cli;

import com.google.common.collect.Maps;
import io.hotshot4j.api.crypto.Signer;
import io.hotshot4j.crypto.Ed25519;
import io.hotshot4j.crypto.KeyFileException;
import io.hotshot4j.crypto.KeyFiles;
import io.hotshot4j.crypto.KeyPair;
import io.hotshot4j.examples.common.ProgramException;
import io.hotshot4j.examples.common.cli.Passwords;
import io.hotshot4j.examples.common.cli.Version;
import io.hotshot4j.examples.sequencer.members.ChangeText;
import io.hotshot4j.node.members.Change;
import io.hotshot4j.node.members.ChangeFile;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Arrays;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Adds a member's approval to a change file. */
@Command(
    name = "sequencer members approve",
    mixinStandardHelpOptions = true,
    sortOptions = false,
    versionProvider = Version.class,
    description =
        "Shows a change and adds the signature of a current member to its file. Needs no network."
            + " Read the output before you pass the file on: an approval cannot be taken back.")
final class ApproveProgram extends StateProgram {
  /** Options and their environment variables, which are those of the member's node. */
  static final Map<String, String> VARIABLES =
      Maps.filterKeys(SequencerArguments.VARIABLES, option -> option.startsWith("--key"));

  private final Map<String, String> environment;

  @Parameters(paramLabel = "FILE", description = "Change file from 'sequencer members propose'.")
  private @Nullable Path file;

  @Option(
      names = "--key",
      required = true,
      paramLabel = "FILE",
      description = "Private key file of a current member. Required.")
  private @Nullable Path key;

  @Option(
      names = "--key-password-file",
      paramLabel = "FILE",
      description =
          "File with the password of an encrypted key. Alternatively, set "
              + SequencerArguments.PASSWORD_VARIABLE
              + " to the password.")
  private @Nullable Path passwordFile;

  ApproveProgram(Map<String, String> environment) {
    this.environment = environment;
  }

  @Override
  void run() {
    Path target = Objects.requireNonNull(file);
    Change change = ChangeFile.read(target);
    Signer signer = Ed25519.signer(key());
    Change approved = change.approvedBy(signer);
    ChangeText.describe(change).forEach(this::say);
    if (change.expires().isBefore(Instant.now())) {
      tell(
          "warning: the change has expired by this machine's clock, so the network will refuse it");
    }
    boolean isNew = !approved.equals(change);
    if (isNew) {
      ChangeFile.write(target, approved);
    }
    say((isNew ? "approved by " : "already approved by ") + signer.publicKey());
    long missing = approved.current().quorum() - approved.approvedStake();
    say(
        "the approvals in %s have stake %d of %d: %s"
            .formatted(
                target,
                approved.approvedStake(),
                approved.current().totalStake(),
                missing > 0 ? "the change needs " + missing + " more" : "enough to submit it"));
  }

  private KeyPair key() {
    Optional<char[]> password =
        Passwords.find(passwordFile, SequencerArguments.PASSWORD_VARIABLE, environment);
    try {
      return KeyFiles.read(Objects.requireNonNull(key), password);
    } catch (KeyFileException e) {
      throw new ProgramException(String.valueOf(e.getMessage()), e);
    } finally {
      password.ifPresent(characters -> Arrays.fill(characters, '\0'));
    }
  }
}
