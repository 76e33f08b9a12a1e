package io.hotshot4j.examples.sequencer.cli;

import static io.hotshot4j.program.internal.cli.ProgramNames.SEQUENCER;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.ethereum.internal.l1.L1AdviceNames;
import io.hotshot4j.harness.FakeL1;
import io.hotshot4j.harness.FakeL1Provider;
import io.hotshot4j.program.internal.commands.StakesProgram;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** The {@code stake} commands explain themselves and bad input, and print no secret. */
class StakeProgramTest {
  private static final String SECRET = FakeL1Provider.SECRET;
  private static final String TABLE = " --stake-table " + FakeL1.INBOX;

  @Test
  void eachCommandHasHelp() {
    for (String name : List.of("deploy", "admit", "register", "leave", "seal", "claim", "list")) {
      run(0, "  " + name + " ", "--help");
      run(0, "ESPRESSO_SEQUENCER_L1_PROVIDER", name + " --help");
    }
    run(2, "missing command", "--");
    run(2, "unknown command 'join'", "join --key k");
  }

  @Test
  void theLibraryAdvisesTheCommandsOwnOptionForNodes() {
    run(0, "--node", "register --help");
    assertEquals("--node", L1AdviceNames.NODE_URLS.toString());
  }

  @Test
  void badInputIsOneLineWithoutSecrets() {
    try (FakeL1 l1 = new FakeL1()) {
      FakeL1Provider provider = l1.provider();
      String at = " --l1-provider " + provider.url();
      run(
          2,
          "must start with http:// or https://",
          "list --l1-provider ws://127.0.0.1/" + SECRET + TABLE);
      run(2, "missing command", "--payer-file=" + SECRET + " seal" + TABLE + at);
      run(2, "is not an address", "list --stake-table 0x12" + at);
      run(1, "check the contract's address", "list" + TABLE + at);
      run(1, "name the stake with", "claim" + TABLE + at);
      run(1, "is not a directory", "list --home missing" + TABLE + at);
      run(1, "the payer must be", "seal" + TABLE + at);
      run(1, "not the secret itself", "seal --payer-file " + SECRET + TABLE + at);
      run(2, "not the secret itself", "seal --payer-file=\"" + SECRET + TABLE + at);
      run(
          2,
          "not the secret itself",
          "seal --payer-file " + "test ".repeat(11) + "junk" + TABLE + at);
      run(2, "not the secret itself", "leave --key 0x" + "ab".repeat(32) + TABLE + at);
      for (String secret :
          List.of("=" + "ab".repeat(32), " 0x" + "ab".repeat(32), " test".repeat(12))) {
        run(
            2,
            "unknown option --payer; the rest is not shown",
            "seal --payer" + secret + TABLE + at);
      }
      String deploy = "deploy --open --floor 4 --light-client " + FakeL1.INBOX + at;
      run(1, "the minimum must be from 1", deploy + " --minimum 0");
      run(1, "the floor must be from 1", deploy.replace("floor 4", "floor 0") + " --minimum 1");
      run(1, "whole seconds", deploy + " --minimum 1 --period 1500ms");
      run(2, "not between 1s and 365d", deploy + " --minimum 1 --claim-delay 366d");
      run(
          1,
          "zero address",
          deploy.replace("--open", "--minimum 1 --admitter 0x" + "0".repeat(40)));
      provider.behave(FakeL1Provider.Behavior.REFUSING);
      run(1, "quota", "list" + TABLE + at);
    }
  }

  private static void run(int status, String expected, String command) {
    StringWriter output = new StringWriter();
    PrintWriter writer = new PrintWriter(output);
    int code =
        StakesProgram.run(
            SEQUENCER,
            List.of(command.split(" ")),
            Map.of("ESPRESSO_STAKE_PAYER", SECRET),
            it -> it.setOut(writer).setErr(writer));
    String said = output.toString();
    assertEquals(status, code, said);
    assertTrue(said.contains(expected), said);
    assertTrue(status == 0 || said.lines().count() == 1, said);
    assertFalse(said.contains(SECRET), said);
  }
}
