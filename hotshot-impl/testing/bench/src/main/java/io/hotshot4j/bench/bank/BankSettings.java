package io.hotshot4j.bench.bank;

import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Option;

/** The options that describe a network. */
public final class BankSettings {
  enum Database {
    sqlite,
    postgresql
  }

  @Option(
      names = "--database",
      paramLabel = "KIND",
      description = "sqlite, or postgresql, which starts one server for all members.")
  Database database = Database.sqlite;

  @Option(names = "--accounts", paramLabel = "N", description = "Accounts in the genesis state.")
  public int accounts = 100_000;

  @Option(names = "--wallets", paramLabel = "N", description = "Most accounts that send.")
  public int wallets = 100_000;

  @Option(names = "--members", paramLabel = "N", description = "Number of members.")
  public int members = 4;

  @Option(names = "--processes", description = "Run each member in its own JVM.")
  boolean processes;

  @Option(
      names = "--history",
      paramLabel = "MIB",
      description = "Limit of a member's history. The library's default takes too long to fill.")
  public int historyMebibytes = 32;

  @Option(
      names = "--jvm",
      paramLabel = "FLAG",
      description = "A flag for the members' JVMs, such as --jvm=-Xmx512m. May be repeated.")
  List<String> flags = new ArrayList<>();
}
