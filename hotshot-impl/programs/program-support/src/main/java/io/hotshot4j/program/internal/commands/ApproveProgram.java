package io.hotshot4j.program.internal.commands;

import io.hotshot4j.api.crypto.Signer;
import io.hotshot4j.crypto.Ed25519;
import io.hotshot4j.node.members.Change;
import io.hotshot4j.node.members.ChangeFile;
import io.hotshot4j.program.internal.members.ChangeText;
import java.nio.file.Path;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/**
 * The command {@code members approve}, which adds a member's signature to the file of a proposed
 * membership change.
 */
@Command(
    name = "${bundle:program} members approve",
    sortOptions = false,
    description =
        "Shows a change and adds the signature of a current member to its file. Needs no network."
            + " Read the change with '${bundle:program} members show' first: only a cancellation that a quorum"
            + " approves can revoke an approval.")
final class ApproveProgram extends StateProgram {
  @Parameters(
      paramLabel = "FILE",
      description = "Change file from '${bundle:program} members propose'.")
  private @Nullable Path file;

  @Mixin private MemberKey key = new MemberKey();

  @Override
  protected void run() {
    Path target = Objects.requireNonNull(file);
    Change change = ChangeFile.read(target);
    Signer signer = Ed25519.signer(key.read(this));
    Change approved = change.approvedBy(signer);
    ShowProgram.describe(change, this::say, this::tell);
    boolean isNew = !approved.equals(change);
    if (isNew) {
      ChangeFile.write(target, approved);
    }
    say((isNew ? "approved by " : "already approved by ") + signer.publicKey());
    say(ChangeText.approvals(approved, target));
  }
}
