package io.hotshot4j.examples.sequencer.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.types.Availability;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.api.types.SigningDomain;
import io.hotshot4j.node.NodeHome;
import io.hotshot4j.node.members.Seat;
import io.hotshot4j.program.internal.cli.LogLevel;
import io.hotshot4j.program.internal.cli.ProgramNames;
import io.hotshot4j.program.internal.commands.KeyProgram;
import io.hotshot4j.program.internal.members.GenesisFile;
import io.hotshot4j.settlement.Settlement;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class GenesisProgramTest {
  private final Path directory;
  private final Path file;
  private final List<Seat> seats = new ArrayList<>();

  GenesisProgramTest(@TempDir Path directory) throws IOException {
    this.directory = directory;
    file = directory.resolve("genesis.json");
    for (String name : List.of("a", "b")) {
      NodeHome home = NodeHome.of(directory.resolve(name));
      seats.add(Seat.of(home.key()));
      var keygen = KeyProgram.commandLine(ProgramNames.SEQUENCER, Map.of());
      Files.writeString(
          directory.resolve(name + ".json"), Run.of(keygen, "--member", "" + home.keyFile()).out());
    }
  }

  /** The command sets the level for the whole JVM. */
  @AfterEach
  void restoreLogLevel() {
    LogLevel.INFO.apply();
  }

  @Test
  void writesANewNetworkOnce() throws IOException {
    Run first = genesis("~/a.json ~/b.json");
    Genesis genesis = GenesisFile.read(file);
    assertEquals(genesis.hash().toString(), first.out().strip());
    assertEquals(Settlement.genesisWithoutL1(seats).withChainId(genesis.chainId()), genesis);
    assertEquals(SigningDomain.NEWEST_VERSION, genesis.protocolVersion());

    assertTrue(genesis("~/a.json ~/b.json").err().contains("already exists"));
    assertEquals(genesis, GenesisFile.read(file));
    Files.delete(file);
    assertNotEquals(first.out(), genesis("~/a.json ~/b.json").out());
  }

  @Test
  void takesThePermanentSettings() {
    genesis(
        "--chain-id 7 --max-transactions 5 --max-block-size 8M --da-committee 1 ~/a.json ~/b.json");
    assertEquals(
        Settlement.genesisWithoutL1(seats)
            .withChainId(7)
            .withMaxTransactions(5)
            .withMaxBlockBytes(8 << 20)
            .withAvailability(Availability.committee(1)),
        GenesisFile.read(file));
  }

  @Test
  void namesTheOnlyL1() {
    genesis("--chain-id 7 --l1-chain-id 1 ~/a.json ~/b.json");
    assertEquals(Settlement.genesis(seats, 1).withChainId(7), GenesisFile.read(file));
  }

  @ParameterizedTest
  @CsvSource({
    "--da-committee 2 ~/a.json, at most the number of members",
    "--max-block-size 17M ~/a.json, from 1M to 16M",
    "--l1-chain-id 0 ~/a.json, from 1",
    "~/a.json ~/a.json, twice",
    "~/a/key.pem, an entry from",
    "~/absent.json, cannot read"
  })
  void writesNothingFromWrongInput(String arguments, String reason) {
    Run run = genesis(arguments);
    assertNotEquals(0, run.exitCode());
    assertTrue(run.err().contains(reason), run::err);
    assertFalse(Files.exists(file));
  }

  private Run genesis(String arguments) {
    return Run.of(
        StatePrograms.commandLine(
                ProgramNames.SEQUENCER,
                "genesis",
                Map.of(),
                InputStream.nullInputStream(),
                OutputStream.nullOutputStream())
            .orElseThrow(),
        Stream.of(("--out ~/genesis.json " + arguments).split(" "))
            .map(word -> word.replace("~", directory.toString()))
            .toArray(String[]::new));
  }
}
