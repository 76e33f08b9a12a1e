package io.hotshot4j.examples.sequencer.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.examples.sequencer.http.ChangedNetwork;
import io.hotshot4j.program.internal.members.GenesisFile;
import java.io.ByteArrayInputStream;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** The verify program on a network whose members have changed. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class VerifyEpochsTest {
  private final ChangedNetwork network = new ChangedNetwork();
  private Path directory = Path.of("none");
  private String genesis = "";
  private String ends = "";
  private String checkpoint = "";

  @BeforeAll
  void download(@TempDir Path files) throws Exception {
    directory = files;
    genesis = "-g=" + write("genesis.json", GenesisFile.format(ChangedNetwork.GENESIS));
    ends = "--ends=" + write("ends.json", network.get("node/epoch-ends/1"));
    checkpoint =
        "--checkpoint=" + network.get("status/epoch").replaceAll(".*\"(2:0x\\w+)\".*", "$1");
  }

  @AfterAll
  void close() {
    network.close();
  }

  @Test
  void aLaterEpochNeedsTheEnds() throws Exception {
    String leaf = network.get("availability/leaf/3");
    expect(1, "the end of epoch 1 is not known; name a node with --url", leaf);
    expect(0, "signed by 4 of 5 members of epoch 2", leaf, ends);
    expect(0, "signed by 4 of 5 members of epoch 2", leaf, "--url", network.url());
  }

  @Test
  void anEndingHeaderIsRecomputedFromItsJson() throws Exception {
    String leaf = network.get("availability/leaf/2");
    expect(0, "signed by 3 of 4 members with", leaf);
    expect(0, "it ends epoch 1", leaf, ends);
    expect(2, "contradicts its encoding", leaf.replaceFirst("\"stake\":1", "\"stake\":2"));
    expect(1, "header does not match", leaf.replace("next_epoch", "other"));
    expect(1, "header does not match", leaf.replace("\"next_", "\"application\":\"AA==\",\"next_"));
  }

  @Test
  void sharesAndPayloadsAreThoseOfTheBlocksEpoch() throws Exception {
    expect(0, "shares of member 3 for block 1", network.get("node/vid/share/1"), ends);
    expect(0, "shares of member 0 for block 3", network.get("node/vid/share/3"), ends);
    String payload = "--payload=" + write("payload.json", network.get("availability/payload/3"));
    expect(0, "is in block 3", network.get("availability/transaction/3/0"), ends, payload);
  }

  @Test
  void aFormerCommitteeCannotContinueItsChain() throws Exception {
    String forged = network.get("availability/leaf/4");
    expect(0, "signed by 3 of 4", forged);
    expect(1, "epoch 1 ended with another block at height 2", forged, ends);
    expect(1, "do not reach the checkpoint", forged, checkpoint);
  }

  @Test
  void aBlockBelowTheCheckpointNeedsItsAncestry() throws Exception {
    String old = network.get("availability/leaf/1");
    expect(1, "download block-state/2/1", old, ends, checkpoint);
    String block = "--block=" + write("block.json", network.get("block-state/2/1"));
    expect(0, "is an ancestor of a final block", old, ends, checkpoint, block);
    expect(0, "of epoch 2", network.get("availability/leaf/3"), ends, checkpoint);
  }

  @Test
  void badOptionsAreExplained() throws Exception {
    String leaf = network.get("availability/leaf/3");
    expect(2, "--checkpoint: a checkpoint must be HEIGHT:HASH", leaf, "--checkpoint=2");
    expect(1, "not the last block of an epoch", leaf, ends, checkpoint.replace("=2:", "=1:"));
    expect(2, "'ends' is missing", leaf, "--ends=" + write("leaf.json", leaf));
    expect(2, "needs http or https", leaf, "--url=ftp://localhost?key=SECRET");
    expect(2, "--url", leaf, "--url=http://me:SECRET@local host");
  }

  private void expect(int exitCode, String text, String document, String... options) {
    InputStream in = new ByteArrayInputStream(document.getBytes(StandardCharsets.UTF_8));
    String[] arguments =
        Stream.concat(Stream.of(genesis), Stream.of(options)).toArray(String[]::new);
    Run run = Run.of(VerifyProgram.commandLine(Map.of(), in), arguments);
    assertEquals(exitCode, run.exitCode(), run::toString);
    assertTrue(run.toString().contains(text), run::toString);
    assertFalse(run.toString().contains("SECRET"), run::toString);
  }

  private Path write(String name, String content) throws Exception {
    return Files.writeString(directory.resolve(name), content);
  }
}
