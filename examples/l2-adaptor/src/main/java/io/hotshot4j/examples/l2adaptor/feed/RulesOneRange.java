package io.hotshot4j.examples.l2adaptor.feed;

import io.hotshot4j.ethereum.internal.types.EthereumAddress;
import io.hotshot4j.examples.l2adaptor.chain.Derivation;
import io.hotshot4j.examples.l2adaptor.chain.RollupId;
import io.hotshot4j.examples.l2adaptor.chain.Stage;
import io.hotshot4j.support.internal.file.DurableFiles;
import io.hotshot4j.support.internal.text.TextFileDecoder;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.OptionalLong;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The heights at which a rollup is known to be {@linkplain Stage#USED under rules 1}, kept in the
 * file {@code rules-1} so that a restart need not read the namespace again. It is a fact about
 * HotShot, so it holds for any rollup node. The file is only a cache. Not thread-safe.
 */
final class RulesOneRange {
  private static final Logger LOG = LoggerFactory.getLogger(RulesOneRange.class);
  private static final int MAX_FILE = 1024;

  /** The file is rewritten when the range has grown by this many blocks. */
  static final long STEP = 1000;

  private final Optional<Path> file;
  private final String rollup;
  private long first = Long.MAX_VALUE;
  private long last = -1;

  /** Reads the file, unless it is missing, damaged or of another rollup. */
  RulesOneRange(Optional<Path> directory, RollupId id) {
    this.file = directory.map(path -> path.resolve("rules-1"));
    this.rollup =
        "%s %d %d %d %s"
            .formatted(
                id.genesis(),
                id.namespace(),
                id.chainId(),
                id.firstHeight(),
                id.contract().orElse(EthereumAddress.ZERO));
    file.filter(Files::exists).ifPresent(this::read);
  }

  private void read(Path path) {
    try {
      String[] fields = TextFileDecoder.read(path, MAX_FILE).strip().split(" ", 3);
      if (fields.length == 3 && fields[2].equals(rollup)) {
        long from = Long.parseLong(fields[0]);
        last = Long.parseLong(fields[1]);
        first = from;
      }
    } catch (IOException | IllegalArgumentException e) {
      LOG.debug("ignoring {}: {}", path, e.toString());
    }
  }

  /** Returns the highest height, at most this one, below which the blocks lead to rules 1. */
  OptionalLong atMost(long height) {
    return height < first ? OptionalLong.empty() : OptionalLong.of(Math.min(height, last));
  }

  /**
   * Records the stage of a derivation that has read all blocks below a height. Stages never return,
   * so the same stage holds between any two such heights. A skipped upgrade ends the range, so that
   * every start finds it and warns.
   */
  void add(Derivation derivation, long height) {
    if (!derivation.stage().equals(Stage.USED)
        || derivation.unverifiedUpgrade().isPresent()
        || (height >= first && height < last + STEP)) {
      return;
    }
    first = Math.min(first, height);
    last = Math.max(last, height);
    file.ifPresent(this::write);
  }

  private void write(Path path) {
    String line = first + " " + last + " " + rollup + "\n";
    try {
      DurableFiles.rewrite(path, out -> out.write(line.getBytes(StandardCharsets.UTF_8)));
    } catch (IOException e) {
      LOG.debug("cannot write {}: {}", path, e.toString());
    }
  }
}
