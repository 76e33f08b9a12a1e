package io.hotshot4j.examples.evmnode.cli;

import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.PublicKey;
import io.hotshot4j.api.types.SigningDomain;
import io.hotshot4j.engine.EngineClient;
import io.hotshot4j.engine.EngineException;
import io.hotshot4j.engine.FeeRecipients;
import io.hotshot4j.examples.sequencer.node.ExecutedChain;
import io.hotshot4j.program.internal.ProgramException;
import io.hotshot4j.program.internal.cli.GenesisL1Arguments;
import io.hotshot4j.program.internal.cli.Program;
import io.hotshot4j.program.internal.cli.Programs;
import io.hotshot4j.program.internal.cli.Removed;
import io.hotshot4j.program.internal.members.GenesisFile;
import io.hotshot4j.program.internal.options.NodeConverters;
import io.hotshot4j.support.internal.genesis.GenesisL1;
import io.hotshot4j.support.internal.json.Json;
import io.hotshot4j.support.internal.text.FailureText;
import io.hotshot4j.support.internal.text.TextFileDecoder;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;

/** Prints the genesis of a new EVM chain. */
@Command(
    name = "evm-node genesis",
    sortOptions = false,
    description =
        "Prints the genesis file of a new EVM chain. It names the members, in the given order, its L1, and"
            + " the hash of one block of a running execution client. Give the same file to every"
            + " node.")
@Removed(
    option = "--fast-finality",
    advice = "remove it, because a new network has the newest protocol version")
@Removed(
    option = "--fee-addresses",
    advice =
        "remove it, because a new chain allows fee addresses. For an existing chain, copy genesis.json from a node")
final class GenesisProgram extends Program {
  private static final int MAX_ENTRY_BYTES = 4096;

  @Mixin private ClientArguments client = new ClientArguments();
  @Mixin private GenesisL1Arguments l1 = new GenesisL1Arguments();

  @Option(
      names = "--anchor",
      paramLabel = "BLOCK",
      description =
          "The block after which the network continues an existing chain: a number, or 'latest'."
              + " Required if the client has more than block 0.")
  private @Nullable String anchor;

  @Option(
      names = "--max-block-size",
      defaultValue = "16M",
      paramLabel = "SIZE",
      converter = NodeConverters.BlockSize.class,
      description =
          "The largest block that the network carries, from 1M to 16M. It cannot be changed later."
              + " The default holds 148 million gas, or 65 million before Prague."
              + " [default: 16M]")
  private int maxBlockBytes;

  @Parameters(
      paramLabel = "ENTRY",
      arity = "1..*",
      description = "File with one member's entry, as 'keygen --member' prints it.")
  private List<Path> files = new ArrayList<>();

  @Override
  public Integer call() {
    Genesis members =
        FeeRecipients.allowFeeAddresses(
            GenesisL1.naming(members(), l1.chainId(this::tell))
                .withProtocolVersion(SigningDomain.NEWEST_VERSION)
                .withMaxBlockBytes(maxBlockBytes));
    try (EngineClient engine = client.builder().build()) {
      Genesis genesis =
          ExecutedChain.of(
              members, Programs.expecting(() -> anchorOf(engine), EngineException.class));
      program().getOut().print(GenesisFile.format(genesis));
      if (program().getOut().checkError()) {
        throw new ProgramException("cannot write the genesis to standard output");
      }
      return 0;
    }
  }

  private Hash anchorOf(EngineClient engine) {
    if (anchor != null && !anchor.matches("latest|[0-9]{1,18}")) {
      throw new ParameterException(program(), "--anchor must be a block number or 'latest'");
    }
    long latest = engine.latestNumber();
    if (anchor == null && latest > 0) {
      throw new ProgramException(
          ("the client is at block %d. To continue that chain with a new network, stop the old one"
                  + " and add --anchor latest. To join the network that has built these blocks, copy"
                  + " genesis.json from the data directory of one of its nodes")
              .formatted(latest));
    }
    long number = anchor == null || anchor.equals("latest") ? latest : Long.parseLong(anchor);
    if (number > latest) {
      throw new ProgramException(
          "--anchor is %d, but the client's latest block is %d".formatted(number, latest));
    }
    if (number < latest) {
      tell(
          "warning: the client is at block %d, so a new network cannot continue it after block %d"
              .formatted(latest, number));
    } else if (number > 0) {
      tell("the network continues the chain after block " + number);
    }
    return engine.blockHash(number);
  }

  private Genesis members() {
    List<String> entries = new ArrayList<>();
    Map<PublicKey, Path> seen = new HashMap<>();
    for (Path file : files) {
      Genesis single;
      try {
        String entry = entry(file);
        single = parse(List.of(entry));
        entries.add(entry);
      } catch (IOException e) {
        throw new ProgramException("cannot read " + file + ": " + FailureText.describe(e), e);
      } catch (IllegalArgumentException e) {
        throw new ProgramException(
            "%s is not an entry from 'keygen --member': %s"
                .formatted(
                    file, String.valueOf(e.getMessage()).replaceFirst("^member 0[:, ]+", "")),
            e);
      }
      Path before = seen.put(single.committee().member(0).key(), file);
      if (before != null) {
        throw new ProgramException(
            "%s and %s have the same key: list each member once".formatted(before, file));
      }
      if (single.application().isEmpty()) {
        tell(
            "warning: %s has no 'ethereum' field, so that member cannot sign states for L1"
                .formatted(file));
      }
    }
    return Programs.expecting(() -> parse(entries));
  }

  private static String entry(Path file) throws IOException {
    String text = TextFileDecoder.read(file, MAX_ENTRY_BYTES);
    if (text.contains("PRIVATE KEY")) {
      throw new IllegalArgumentException(
          "it is a private key; 'keygen --member " + file + "' prints its entry");
    }
    // Checked first, because the parser's error would quote a file that holds a secret.
    if (!text.strip().startsWith("{")) {
      throw new IllegalArgumentException("expected one JSON object");
    }
    // Parsed alone, to reject a second entry and to report errors with this file's line numbers.
    Json.parseStrictly(text);
    return text;
  }

  private static Genesis parse(List<String> entries) {
    return GenesisFile.parse("{\"members\": [" + String.join(",", entries) + "]}");
  }
}
