package io.hotshot4j.node.members;

import static io.hotshot4j.node.members.SampleMembers.approved;
import static io.hotshot4j.node.members.SampleMembers.genesis;
import static io.hotshot4j.node.members.SampleMembers.key;
import static io.hotshot4j.node.members.SampleMembers.roster;
import static io.hotshot4j.node.members.SampleMembers.seat;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.types.Availability;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Member;
import io.hotshot4j.api.types.Membership;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;

/** Change files as people save them, and the warnings about a proposal. */
class ChangeFileTest {
  private final Change change = approved(Membership.of(genesis(0, 4)), 1, roster(1, 5));
  private final String text = ChangeFile.format(change);

  @TempDir private Path directory = Path.of(".");

  private Change read(byte[] content) throws IOException {
    return ChangeFile.read(Files.write(directory.resolve("change.json"), content));
  }

  private Change read(String content) throws IOException {
    return read(content.getBytes(StandardCharsets.UTF_8));
  }

  @Test
  void theSameChangeIsReadFromOtherForms() throws IOException {
    assertEquals(change, read(text.replace("\n", "\r\n").getBytes(StandardCharsets.UTF_16)));
    for (String time :
        List.of(
            "2023-11-14 22:13:21Z", "2023-11-14T23:43:21+0130", "2023-11-14T23:13:21.000+01:00")) {
      assertEquals(change, read(text.replace("2023-11-14T22:13:21Z", time)), time);
    }
    assertThrows(ChangeException.class, () -> read(text.replace("22:13:21Z", "22:13:21")));
  }

  @Test
  void textIsParsedAndCheckedAsAFileIs() {
    assertEquals(change, ChangeFile.parse("\n" + text));
    Seat seat = change.next().seats().getLast();
    assertEquals(seat, ChangeFile.parseEntry(ChangeFile.format(seat)));
    String edited = text.replace("22:13:21Z", "22:13:22Z");
    assertThrows(ChangeException.class, () -> ChangeFile.parse(edited));
    assertThrows(ChangeException.class, () -> ChangeFile.parseEntry(text));
    String refusal =
        assertThrows(ChangeException.class, () -> ChangeFile.parse("s3cret")).toString();
    assertTrue(
        refusal.contains("the text is not a change") && !refusal.contains("s3cret"), refusal);
  }

  @Test
  void aFileKeepsItsPermissionsAndItsLinks() throws IOException {
    Path file = directory.resolve("real.json");
    Change proposed = SampleMembers.proposed(Membership.of(genesis(0, 4)), 1, roster(1, 5));
    ChangeFile.write(file, proposed);
    assertEquals(proposed, ChangeFile.read(file));
    var permissions = PosixFilePermissions.fromString("rw-rw----");
    Files.setPosixFilePermissions(file, permissions);
    ChangeFile.write(
        Files.createSymbolicLink(directory.resolve("link"), file), proposed.merge(change));
    assertEquals(change, ChangeFile.read(file));
    assertEquals(permissions, Files.getPosixFilePermissions(file));
    assertThrows(ChangeException.class, () -> ChangeFile.write(directory, change));
  }

  @Test
  void duplicateFieldsAndOtherTypesAreRefused() {
    for (String bad :
        List.of(
            text.replace("\"epoch\" : 1", "\"epoch\" : 1, \"epoch\" : 1"),
            text.substring(0, text.indexOf("\"approvals\"")) + "\"approvals\" : 1 }",
            text + "{}")) {
      assertEquals("invalid_change", assertThrows(ChangeException.class, () -> read(bad)).code());
    }
  }

  @Test
  void moreValuesThanAnyChangeHasAreRefused() {
    String many = "{\"members\": [" + "{},".repeat(100_000) + "{}]}";
    for (Executable reading :
        List.<Executable>of(() -> read(many), () -> ChangeFile.parseMembers(many))) {
      var failure = assertThrows(RuntimeException.class, reading);
      assertTrue(String.valueOf(failure.getMessage()).contains("Too large"), failure::toString);
    }
  }

  @Test
  void aRepeatedApprovalCountsOnce() throws IOException {
    List<ChangeApproval> all = change.approvals();
    Change repeated =
        read(
            text.replace(
                "\"%s\",\n    \"signature\" : \"%s"
                    .formatted(key(1).publicKey(), all.get(1).signature().encoded().toHex()),
                "\"%s\",\n    \"signature\" : \"%s"
                    .formatted(key(0).publicKey(), all.get(0).signature().encoded().toHex())));
    assertEquals(2, repeated.approvedStake());
    assertEquals(
        "too_few_approvals", assertThrows(ChangeException.class, repeated::requireQuorum).code());
  }

  @Test
  void anApprovalCoversEveryFieldOfTheFile() {
    String stake = "\"stake\" : ";
    for (String altered :
        List.of(
            text.replace(change.domain().genesis().toString(), Hash.ZERO.toString()),
            text.replace("\"chainId\" : 0", "\"chainId\" : 1"),
            text.replaceFirst("\"protocolVersion\" : \\d+", "\"protocolVersion\" : 2"),
            text.replace("\"epoch\" : 1", "\"epoch\" : 2"),
            text.replace("\"number\" : 1", "\"number\" : 2"),
            text.replace("2023-", "2024-"),
            text.replaceFirst(stake + 1, stake + 2),
            text.replaceFirst(stake + "1,", stake + "2,"),
            text.replaceFirst("\"ethereum\" : \"\\w+\"", "\"ethereum\" : null"))) {
      assertEquals(
          "invalid_approval", assertThrows(ChangeException.class, () -> read(altered)).code());
    }
  }

  private static Proposal proposal(Genesis first) {
    return new Proposal(first, roster(0, 4), first.protocolVersion(), first.limits());
  }

  @Test
  void aProposalWarnsOfWhatItPutsAtRisk() {
    Proposal proposal = proposal(genesis(0, 4));
    assertEquals(List.of(), proposal.warnings(roster(1, 5)));
    assertTrue(proposal.warnings(roster(0, 3)).getFirst().contains("tolerates fewer faults: 0"));
    assertTrue(proposal.warnings(roster(248, 252)).getFirst().contains("contracts on L1"));
    proposal.add(seat(4));
    proposal.stake(new Member(key(4).publicKey(), 2));
    assertTrue(
        proposal.warnings(proposal.roster()).getFirst().contains("tolerates fewer faults: 0"));

    Proposal dispersed = proposal(genesis(0, 4).withAvailability(Availability.committee(2)));
    assertEquals(List.of(), dispersed.warnings(roster(0, 5)));
    assertTrue(dispersed.warnings(roster(1, 5)).getFirst().contains("leave the DA committee"));
    List.of(0, 1, 2).forEach(seed -> dispersed.remove(key(seed).publicKey()));
    assertEquals(
        "impossible_committee", assertThrows(ChangeException.class, dispersed::roster).code());
  }
}
