package io.hotshot4j.rollup;

import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.CanonicalWriter;
import io.hotshot4j.ethereum.internal.types.EthereumAddress;
import io.hotshot4j.l1.Claim;
import io.hotshot4j.l1.Withdrawal;
import io.hotshot4j.node.chain.Progress;
import io.hotshot4j.state.internal.bridge.ProvableState;
import io.hotshot4j.state.machine.StateView;
import io.hotshot4j.state.typed.Account;
import io.hotshot4j.state.typed.Counters;
import java.io.IOException;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Writes the files of {@link ExitProofWriter} for one state, one entry at a time. Their format is
 * in {@code doc/spec/proofs.md#exit-proofs}.
 */
final class ExitProofFiles {
  /** Anyone can withdraw dust to an address, which must not bury its balance in a huge file. */
  private static final int WITHDRAWALS_PER_FILE = 100;

  /** The number of withdrawals that are sorted in memory, at about 150 bytes each. */
  private static final int SORTED_AT_ONCE = 100_000;

  private final Path directory;
  private final ProvableState proofs;
  private final Progress progress;

  /** The fields that every file has. */
  private final String anchor;

  private long accounts;
  private long withdrawals;
  private long provedGwei;
  private long unprovedRows;

  ExitProofFiles(Path directory, BlockHeight height, ProvableState proofs, Progress progress)
      throws IOException {
    this.directory = directory;
    Files.createDirectories(directory.resolve("accounts"));
    this.proofs = proofs;
    this.progress = progress;
    this.anchor =
        "\"height\":"
            + height
            + ",\"anchor\":"
            + hex(Bytes.wrap(proofs.commitment().toByteArray()));
  }

  /**
   * Throws unless the directory is missing or empty, since it must hold only one anchor's files.
   */
  static void requireEmpty(Path directory) throws IOException {
    if (Files.notExists(directory)) {
      return;
    }
    if (Files.isDirectory(directory)) {
      try (Stream<Path> files = Files.list(directory)) {
        if (files.findAny().isEmpty()) {
          return;
        }
      }
    }
    throw new IOException(directory + " is not an empty directory: name a new one for the proofs");
  }

  /** Writes the file of each address that has a balance. */
  void writeBalances(StateView state, Counters<Account> table) throws IOException {
    Bytes prefix = table.storePrefix();
    long total = state.scan(prefix, prefix).count();
    var rows = state.scan(prefix, prefix).iterator();
    for (long done = 1; rows.hasNext(); done++) {
      Map.Entry<Bytes, Bytes> row = rows.next();
      Optional<Map.Entry<Account, Long>> balance = payable(table, row);
      if (balance.isPresent()) {
        long gwei = balance.get().getValue();
        provedGwei += Math.min(gwei, Long.MAX_VALUE - provedGwei);
        write(balance.get().getKey().bytes(), gwei, Optional.of(proofs.proof(row.getKey())));
      } else {
        unprovedRows++;
      }
      progress.at("balances proved", done, total);
    }
  }

  /**
   * Decodes a row that the bridge would pay. Any other must not keep the rest from their proofs.
   */
  private static Optional<Map.Entry<Account, Long>> payable(
      Counters<Account> table, Map.Entry<Bytes, Bytes> row) {
    try {
      return Optional.of(table.entry(row))
          .filter(
              it -> it.getKey().bytes().length() == EthereumAddress.LENGTH && it.getValue() > 0);
    } catch (IllegalArgumentException _) {
      return Optional.empty();
    }
  }

  /** Writes the file of each address that has a withdrawal, but no file yet. */
  void writeOtherRecipients() throws IOException {
    for (var recipients = proofs.recipients().iterator(); recipients.hasNext(); ) {
      Bytes to = recipients.next();
      if (Files.notExists(fileOf(to, 0))) {
        write(to, 0, Optional.empty());
      }
      progress.at("withdrawals proved", withdrawals, proofs.withdrawals());
    }
  }

  void writeIndex(long l1ChainId, Bytes bridge) throws IOException {
    Files.writeString(
        directory.resolve("index.json"),
        "{\"chainId\":" + l1ChainId + ",\"bridge\":" + hex(bridge) + "," + anchor + "}\n");
  }

  /** Returns the path below the directory of one of an address's files, which count from 0. */
  static String nameOf(Bytes address, long number) {
    return "accounts/0x" + address.toHex() + (number == 0 ? "" : "-" + number) + ".json";
  }

  private Path fileOf(Bytes address, long number) {
    return directory.resolve(nameOf(address, number));
  }

  private void write(Bytes address, long gwei, Optional<Bytes> proof) throws IOException {
    String balance =
        ",\"gwei\":\"" + gwei + "\"" + proof.map(it -> ",\"proof\":" + hex(it)).orElse("");
    try (var left = new LargestFirst()) {
      left.addAll(proofs.withdrawalsTo(address).iterator(), SORTED_AT_ONCE, directory);
      write(fileOf(address, 0), balance, left);
      for (long number = 1; left.hasNext(); number++) {
        write(fileOf(address, number), "", left);
        progress.at("withdrawals proved", withdrawals, proofs.withdrawals());
      }
    }
    accounts++;
  }

  private void write(Path file, String fields, LargestFirst left) throws IOException {
    try (Writer out = Files.newBufferedWriter(file)) {
      out.write("{" + anchor + fields + ",\"withdrawals\":[");
      for (int i = 0; i < WITHDRAWALS_PER_FILE && left.hasNext(); i++, withdrawals++) {
        out.write((i == 0 ? "" : ",") + json(proofs.claim(left.next())));
      }
      out.write(left.hasNext() ? "],\"more\":true}\n" : "]}\n");
    }
  }

  private static String json(Claim claim) {
    CanonicalWriter path = new CanonicalWriter(1024);
    claim.path().forEach(path::hash);
    Withdrawal each = claim.withdrawal();
    return "{\"index\":%s,\"gwei\":\"%s\",\"withdrawal\":%s,\"count\":%s,\"path\":%s}"
        .formatted(
            each.index(), each.gwei(), hex(each.encoded()), claim.count(), hex(path.toBytes()));
  }

  private static String hex(Bytes bytes) {
    return "\"0x" + bytes.toHex() + "\"";
  }

  long accounts() {
    return accounts;
  }

  long provedGwei() {
    return provedGwei;
  }

  long unprovedRows() {
    return unprovedRows;
  }
}
