package io.hotshot4j.examples.evmnode.exits;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.BlockHeader;
import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Epoch;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Leaf;
import io.hotshot4j.api.types.View;
import io.hotshot4j.examples.evmnode.cli.CapturedLog;
import io.hotshot4j.l1.L1Block;
import io.hotshot4j.l1.L1Position;
import io.hotshot4j.program.internal.http.ApiError;
import io.hotshot4j.query.ArchivedBlock;
import io.hotshot4j.query.ChainReader;
import io.hotshot4j.query.QueryException;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A node that has never had message 0, on a chain whose headers show a position from block 5. */
class ExitsTest {
  private static final Bytes ADDRESS = Bytes.ofHex("e1".repeat(20));

  @TempDir private Path home;
  @AutoClose private final CapturedLog log = new CapturedLog();
  private Optional<Bytes> named = Optional.empty();
  private long oldest = 1;

  private final ChainReader chain =
      (ChainReader)
          Proxy.newProxyInstance(
              getClass().getClassLoader(),
              new Class<?>[] {ChainReader.class},
              (_, method, arguments) ->
                  switch (method.getName()) {
                    case "oldest", "provableFrom" -> oldest;
                    case "blockAt" ->
                        Optional.of(
                            new ArchivedBlock(
                                block((Long) arguments[0]), Optional::empty, Optional.empty()));
                    default -> throw new QueryException("not stored");
                  });

  private static Block block(long height) {
    L1Position position = new L1Position(ADDRESS, new L1Block(8, Hash.ZERO, 9), 3);
    Bytes part = height < 5 ? Bytes.EMPTY : position.headerPrefix();
    BlockHeader header = new BlockHeader(Hash.ZERO, 0, 0, Hash.ZERO, 1, Hash.ZERO, part);
    BlockHeight at = new BlockHeight(height);
    return new Block(
        new Leaf(new View(height), Epoch.FIRST, at, Hash.ZERO, header.commitment()), header);
  }

  private Exits started() {
    return new Exits(home, () -> chain, () -> named);
  }

  @Test
  void pruningWaitsForTheExitAddressAndNoAnswerOutlastsARestart() {
    Exits exits = started();
    assertTrue(exits.allows(5, 99));
    assertFalse(exits.allows(6, 99));
    assertTrue(log.text().contains("--l1-provider"), log::text);
    named = Optional.of(Bytes.EMPTY);
    assertTrue(exits.allows(6, 99), "the inbox is not a bridge");
    named = Optional.of(ADDRESS);
    assertTrue(exits.allows(7, 99));
    named = Optional.empty();
    assertFalse(started().allows(8, 99));
  }

  @Test
  void skippedBlocksEndTheProofsOfEarlierTransfersOnly() {
    named = Optional.of(ADDRESS);
    Exits exits = started();
    assertTrue(exits.allows(9, 99));
    oldest = 9;
    assertTrue(exits.allows(9, 99));
    assertThrows(QueryException.class, () -> exits.prove(transfer(6), 30));
    assertEquals("", log.text());

    oldest = 20;
    assertTrue(exits.allows(20, 99));
    assertTrue(started().allows(20, 99));
    assertEquals(1, log.text().lines().filter(line -> line.contains("below block 20")).count());
    assertThrows(ApiError.class, () -> started().prove(transfer(6), 30));
    assertThrows(QueryException.class, () -> exits.prove(transfer(20), 30));
  }

  private static Exits.Transfer transfer(long height) {
    return new Exits.Transfer(block(height), Bytes.EMPTY, Bytes.EMPTY);
  }
}
