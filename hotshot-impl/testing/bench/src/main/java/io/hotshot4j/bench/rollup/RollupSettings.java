package io.hotshot4j.bench.rollup;

import java.util.ArrayList;
import java.util.List;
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
      description = "A flag for the members' JVMs. May be repeated.")
  public List<String> flags = new ArrayList<>(List.of("-Xmx2g"));

  @Option(
      names = "--anvil",
      paramLabel = "PROGRAM",
      description = "The L1 node, from npm's @foundry-rs/anvil.")
  String anvil = "anvil";
}
