package io.hotshot4j.chaos.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

class ProgramsTest {
  @Test
  void helpListsOptionsAndCommands() {
    Run proxy = Run.of(ChaosProxyProgram.commandLine(), "--help");
    assertEquals(0, proxy.code());
    for (String word : List.of("--listen", "--to", "--script", "swallow", "heal", "to-client")) {
      assertTrue(proxy.text().contains(word), word);
    }
    Run matrix = Run.of(RestartMatrixProgram.commandLine(), "--help");
    assertEquals(0, matrix.code());
    for (String word : List.of("--nodes", "--minutes", "--one-by-one", "hung-disk")) {
      assertTrue(matrix.text().contains(word), word);
    }
  }

  @Test
  void badOptionsAreNamed(@TempDir Path directory) throws Exception {
    refused("'nowhere', not HOST:PORT", "--listen", "0", "--to", "nowhere");
    refused("'--listen", "--to", "localhost:1");
    Path script = Files.writeString(directory.resolve("script"), "1s dance\n");
    refused("unknown command 'dance'", "--listen=0", "--to=localhost:1", "--script=" + script);
    Run matrix = Run.of(RestartMatrixProgram.commandLine(), "--nodes", "0");
    assertEquals(2, matrix.code());
    assertTrue(matrix.text().contains("--nodes is 0"), matrix.text());
    Run attack = Run.of(RestartMatrixProgram.commandLine(), "--one-by-one=kill,flood");
    assertEquals(2, attack.code());
    assertTrue(attack.text().contains("'flood', not one of all, kill, freeze"), attack.text());
  }

  @Test
  void memberChangesNamesItsScenariosAndRefusesOthers() {
    String help = Run.of(MemberChangesProgram.commandLine(), "--help").text();
    assertTrue(help.contains("catch-up") && help.contains("first-certified"), help);
    Map.of(
            "grow", "'grow', not one of replace, kills",
            "kills --steps=due,late", "'late', not one of submitted, due",
            "replace --da-committee=5", "--da-committee is 5",
            "replace --rate=0", "--rate is 0")
        .forEach((arguments, message) -> {
          Run run = Run.of(MemberChangesProgram.commandLine(), arguments.split(" "));
          assertEquals(2, run.code(), run.text());
          assertTrue(run.text().contains(message), run.text());
        });
  }

  @Test
  void transportFaultsNamesItsScenariosAndRefusesOthers(@TempDir Path empty) {
    String help = Run.of(TransportFaultsProgram.commandLine(), "--help").text();
    assertTrue(help.contains("nats-kill") && help.contains("--from"), help);
    Map.of(
            List.of("storm"),
                "'storm', not one of cdn-kill, nats-kill, links, cuts, partitions, burst, flood, upgrade",
            List.of("links", "--with-cdn"), "only 'cuts', 'partitions' and 'burst' take",
            List.of("upgrade"), "'upgrade' needs --from DIR",
            List.of("flood", "--from=" + empty), "no other scenario takes it",
            List.of("upgrade", "--from=" + empty), "is not a built checkout",
            List.of("links", "--longest-pause=0"), "--longest-pause is 0")
        .forEach((arguments, message) -> {
          Run run = Run.of(TransportFaultsProgram.commandLine(), arguments.toArray(String[]::new));
          assertEquals(2, run.code(), run.text());
          assertTrue(run.text().contains(message), run.text());
        });
  }

  @Test
  void bridgeDrillRefusesMoreThanAnHour() {
    Run run = Run.of(BridgeDrillProgram.commandLine(), "--minutes=61");
    assertEquals(2, run.code(), run.text());
    assertTrue(run.text().contains("--minutes is 61; must be 0 to 60"), run.text());
  }

  @Test
  void aScriptIsPlayedToItsEnd(@TempDir Path directory) throws Exception {
    Path script = Files.writeString(directory.resolve("script"), "0ms delay 5ms\n1ms heal\n");
    Run run =
        Run.of(
            ChaosProxyProgram.commandLine(),
            "--listen=0",
            "--to=localhost:1",
            "--script=" + script);
    assertEquals(0, run.code(), run.text());
    assertTrue(run.text().contains("delay 5ms") && run.text().contains("heal"), run.text());
  }

  private static void refused(String message, String... arguments) {
    Run run = Run.of(ChaosProxyProgram.commandLine(), arguments);
    assertEquals(2, run.code(), run.text());
    assertTrue(run.text().contains(message), run.text());
  }

  private record Run(int code, String text) {
    static Run of(CommandLine line, String... arguments) {
      StringWriter text = new StringWriter();
      line.setOut(new PrintWriter(text)).setErr(new PrintWriter(text));
      return new Run(line.execute(arguments), text.toString());
    }
  }
}
