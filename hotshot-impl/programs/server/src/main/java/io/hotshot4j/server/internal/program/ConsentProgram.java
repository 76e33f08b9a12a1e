package io.hotshot4j.server.internal.program;

import io.hotshot4j.crypto.KeyPair;
import io.hotshot4j.program.internal.cli.Converters;
import io.hotshot4j.program.internal.commands.MemberKey;
import io.hotshot4j.program.internal.commands.MembersNode;
import io.hotshot4j.program.internal.commands.NodeUrl;
import io.hotshot4j.program.internal.commands.StateProgram;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;

/**
 * The {@code approve} command, with which a member approves an upgrade or the refund of a stuck
 * deposit through its running node.
 */
@Command(
    name = "${bundle:program} approve",
    sortOptions = false,
    description =
        "Gives this member's consent through its own running node. It takes effect once members with"
            + " more than two thirds of the stake consent, and lasts until a minute after the node stops.",
    footer = {
      "",
      "  upgrade VERSION   switch to the next version of the machine, without waiting",
      "                    for all members; nodes that lack it execute no more blocks",
      "  rules VERSION     switch to later state rules",
      "  refund INDEX      fail and refund the deposit that holds back the others"
    })
final class ConsentProgram extends StateProgram {
  @Parameters(index = "0", paramLabel = "WHAT", description = "One of the words below.")
  private String what = "";

  @Parameters(
      index = "1",
      paramLabel = "NUMBER",
      converter = Converters.Height.class,
      description = "The version or index.")
  private long number;

  @Mixin private NodeUrl url = new NodeUrl();
  @Mixin private MemberKey key = new MemberKey();

  private final boolean hasL1;

  ConsentProgram(boolean hasL1) {
    this.hasL1 = hasL1;
  }

  @Override
  protected void run() {
    Consent consent =
        Consent.parse(what).orElseThrow(() -> new ParameterException(program(), Consent.EXPECTED));
    if (consent == Consent.REFUND && !hasL1) {
      throw WithoutL1.refusal(program(), "a refund");
    }
    KeyPair member = key.read(this);
    MembersNode node = url.node(names());
    node.post(
        "consent/" + consent + "/" + number,
        consent.token(member, node.text("consent/nonce"), number));
    say("%s %s approved by %s".formatted(consent, number, member.publicKey()));
  }
}
