package io.hotshot4j.examples.evmnode.exits;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.BlockHeader;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.CanonicalWriter;
import io.hotshot4j.api.types.Committee;
import io.hotshot4j.api.types.DecodeException;
import io.hotshot4j.api.types.Epoch;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Payload;
import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.crypto.Ed25519;
import io.hotshot4j.examples.evmnode.exits.ExitFrame.Item;
import io.hotshot4j.examples.evmnode.exits.ExitFrame.Page;
import io.hotshot4j.examples.evmnode.exits.ExitFrame.Place;
import io.hotshot4j.examples.evmnode.exits.ExitFrame.Request;
import io.hotshot4j.l1.L1Block;
import io.hotshot4j.l1.L1Position;
import io.hotshot4j.light.BlockProof;
import io.hotshot4j.light.BlockTree;
import io.hotshot4j.light.NamespaceTree;
import io.hotshot4j.light.NamespacedTransaction;
import io.hotshot4j.query.ArchivedBlock;
import io.hotshot4j.query.ChainReader;
import io.hotshot4j.transport.PeerId;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A node has copied the blocks below 8, and has then restored a snapshot at height 27. */
class ExitFetchTest {
  private static final Bytes EXIT = Bytes.ofHex("aa");
  private static final Bytes OTHER = Bytes.ofHex("bb");
  private static final int TOP = 40;
  private static final Map<Integer, Integer> TRANSFERS =
      Map.of(3, 1, 12, ExitFrame.MAX_ITEMS + 1, 21, 2, 26, 1);
  private static final PeerId HONEST = Ed25519.insecureKeyPair(1).publicKey().toPeerId();
  private static final PeerId LIAR = Ed25519.insecureKeyPair(2).publicKey().toPeerId();

  private final List<ArchivedBlock> blocks = new ArrayList<>();
  private final List<BlockTree> below = new ArrayList<>(List.of(BlockTree.EMPTY));
  private final Map<List<Long>, Hash> tree = new HashMap<>();
  private final Map<PeerId, ExitFrame> asked = new HashMap<>();
  private final Node own;
  private final Node peer;
  private final ExitFetch fetch;

  ExitFetchTest(@TempDir Path home) throws Exception {
    Block block =
        Genesis.of(Committee.ofEqualStake(List.of(Ed25519.insecureKeyPair(0).publicKey()))).block();
    Bytes position =
        new L1Position(Bytes.wrap(new byte[20]), new L1Block(8, Hash.ZERO, 9), 3).headerPrefix();
    for (int height = 0; height <= TOP; height++) {
      Payload payload = payload(height);
      Hash state = Hash.parse("0x%064x".formatted(100 + height));
      var header =
          new BlockHeader(
              NamespaceTree.of(payload).commitment(), 0, 0, Hash.ZERO, 1, state, position);
      block =
          height == 0
              ? block
              : Block.extending(block.leaf(), block.view().next(), Epoch.FIRST, header);
      blocks.add(new ArchivedBlock(block, () -> Optional.of(payload.encoded()), Optional.empty()));
      tree.put(List.of(0L, (long) height), BlockTree.leafHash(block.commitment()));
      below.add(
          below
              .get(height)
              .append(
                  block.commitment(),
                  (level, index, root) -> tree.put(List.of((long) level, index), root)));
    }
    own = new Node(home.resolve("own"));
    peer = new Node(home.resolve("peer"));
    own.prune(8);
    own.oldest = 27;
    own.prune(27);
    fetch =
        new ExitFetch(own.exits, hash -> OptionalLong.of(Long.decode(hash.toString())), asked::put);
    fetch.tick(Set.of(HONEST, LIAR));
  }

  /** Its execution block's number is 100 above the height. Transaction 0 goes elsewhere. */
  private static Payload payload(int height) {
    Bytes fields =
        new CanonicalWriter(600)
            .u8(1)
            .hash(Hash.ZERO)
            .hash(Hash.ZERO)
            .i64(100 + height)
            .raw(Bytes.wrap(new byte[480]))
            .toBytes();
    List<Transaction> entries =
        new ArrayList<>(List.of(new NamespacedTransaction(1, fields).toTransaction()));
    for (int i = 0; i <= TRANSFERS.getOrDefault(height, 0); i++) {
      Bytes raw = Bytes.ofHex("c6%02x020381%s05".formatted(i + 1, (i == 0 ? OTHER : EXIT).toHex()));
      entries.add(new NamespacedTransaction(2, raw).toTransaction());
    }
    return Payload.of(entries);
  }

  private BlockProof path(long height, long size) {
    return new BlockProof(
        BlockTree.path(
            height,
            size,
            (level, index) -> Objects.requireNonNull(tree.get(List.of((long) level, index)))));
  }

  @Test
  void oneMemberSuppliesItsCopiesAndStoredTransfersAlthoughAnotherDeniesThem() throws Exception {
    peer.prune(20);
    assertEquals(Optional.empty(), own.exits.path(blocks.get(3).block(), 30));
    fetch.onPage(LIAR, new Page(Place.FIRST, new Place(27, 0), 30, List.of()));
    for (ExitFrame sent = asked.remove(HONEST); sent != null; sent = asked.remove(HONEST)) {
      assertTrue(own.exits.needsFetch());
      Page page =
          new ExitPages(peer.exits)
              .answer((Request) ExitFrame.decode(sent.encoded()))
              .orElseThrow();
      fetch.onPage(HONEST, (Page) ExitFrame.decode(page.encoded()));
      fetch.tick(Set.of(HONEST, LIAR));
    }
    assertFalse(own.exits.needsFetch());
    for (int oldest = 27; oldest < TOP; oldest++) {
      own.prune(oldest);
      for (int height : TRANSFERS.keySet()) {
        assertEquals(Exits.transfersIn(blocks.get(height), EXIT), own.exits.kept(100 + height));
        for (int size = oldest; size <= TOP; size++) {
          assertEquals(
              Optional.of(path(height, size)), own.exits.path(blocks.get(height).block(), size));
        }
      }
    }
  }

  @Test
  void nothingUnprovenIsStored() throws Exception {
    Exits.Transfer real = Objects.requireNonNull(Exits.transfersIn(blocks.get(21), EXIT).get(1));
    Exits.Transfer other = Objects.requireNonNull(Exits.transfersIn(blocks.get(21), OTHER).get(0));
    for (Item item :
        List.of(
            new Item(real, path(20, 30)),
            new Item(other, path(21, 30)),
            new Item(
                new Exits.Transfer(real.block(), real.entry(), other.proof()), path(21, 30)))) {
      Page page = new Page(Place.FIRST, new Place(27, 0), 30, List.of(item));
      assertThrows(DecodeException.class, () -> fetch.onPage(LIAR, page));
    }
    assertEquals(Map.of(), own.exits.kept(121));
  }

  @Test
  void aDamagedFrameIsRefusedOrDecodesToItself() throws Exception {
    Exits.Transfer real = Objects.requireNonNull(Exits.transfersIn(blocks.get(21), EXIT).get(1));
    Page page = new Page(Place.FIRST, new Place(27, 0), 30, List.of(new Item(real, path(21, 30))));
    for (ExitFrame frame : List.of(page, new Request(EXIT, Place.FIRST, 27, 30))) {
      Bytes whole = frame.encoded();
      for (int at = 1; at < whole.length(); at++) {
        Bytes cut = whole.slice(0, at);
        assertThrows(DecodeException.class, () -> ExitFrame.decode(cut));
        for (int mask : new int[] {1, 0x7f, 0x80}) {
          byte[] damaged = whole.toByteArray();
          damaged[at] ^= (byte) mask;
          try {
            assertEquals(Bytes.wrap(damaged), ExitFrame.decode(Bytes.wrap(damaged)).encoded());
          } catch (DecodeException _) {
            // Any other exception fails the test.
          }
        }
      }
    }
  }

  private final class Node {
    final Exits exits;
    long oldest = 1;

    Node(Path home) {
      Object chain =
          Proxy.newProxyInstance(
              getClass().getClassLoader(),
              new Class<?>[] {ChainReader.class},
              (_, method, given) ->
                  switch (method.getName()) {
                    case "oldest", "provableFrom" -> oldest;
                    case "height" -> 30L;
                    case "blockAt" -> Optional.of(blocks.get(stored(given[0])));
                    case "headerAt" -> Optional.of(blocks.get(stored(given[0])).block());
                    case "treeBelow" -> below.get(stored(given[0]));
                    default -> path(stored(given[0]), stored(given[1]));
                  });
      exits = new Exits(home, () -> (ChainReader) chain, () -> Optional.of(EXIT));
    }

    private int stored(Object height) {
      assertTrue((Long) height >= oldest, "block " + height + " is pruned");
      return Math.toIntExact((Long) height);
    }

    void prune(long until) {
      assertTrue(exits.allows(until, TOP));
      oldest = until;
    }
  }
}
