package io.hotshot4j.bench.rollup;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import picocli.CommandLine.Option;

/** The options that describe a rollup and its users. */
public final class RollupSettings {
  @Option(
      names = "--accounts",
      paramLabel = "N",
      description = "Accounts in the genesis state. Up to 100,000 of them send.")
  public int accounts = 100_000;

  @Option(
      names = "--returning",
      paramLabel = "PERCENT",
      description = "Share of the calls that come from 1,000 wallets. The others come from any.")
  public int returning = 80;

  @Option(
      names = "--jvm",
      paramLabel = "FLAG",
      description =
          "A further flag for the members' JVMs, which have those of every program. May be repeated.")
  List<String> flags = new ArrayList<>();

  @Option(
      names = "--base-jvm",
      paramLabel = "FLAG",
      description = "A flag for the JVMs of --base, which then have only these. May be repeated.")
  List<String> baseFlags = new ArrayList<>();

  @Option(
      names = "--anvil",
      paramLabel = "PROGRAM",
      description = "The L1 node, from npm's @foundry-rs/anvil.")
  String anvil = "anvil";

  /** Returns all flags of a member's JVM. */
  List<String> flags(boolean isBase) {
    if (isBase && !baseFlags.isEmpty()) {
      return baseFlags;
    }
    Path shared = Path.of(System.getProperty("bench.root", ""), "examples/bin/jvm.options");
    return Stream.concat(
            Stream.of("@" + shared, "-Xmx2g", "--enable-native-access=ALL-UNNAMED"), flags.stream())
        .toList();
  }
}
