package io.hotshot4j.client;

import io.hotshot4j.api.types.Availability;
import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.CanonicalWriter;
import io.hotshot4j.api.types.Committee;
import io.hotshot4j.api.types.DecodeException;
import io.hotshot4j.api.types.Epoch;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.MerkleTree;
import io.hotshot4j.api.types.Payload;
import io.hotshot4j.crypto.Ed25519;
import io.hotshot4j.crypto.KeyPair;
import io.hotshot4j.ethereum.internal.types.AbiWriter;
import io.hotshot4j.ethereum.internal.types.EthereumCommittee;
import io.hotshot4j.ethereum.internal.types.EthereumKey;
import io.hotshot4j.ethereum.internal.types.MemberAddress;
import io.hotshot4j.ethereum.internal.types.StateHashes;
import io.hotshot4j.ethereum.internal.types.TreeCertificate;
import io.hotshot4j.light.BlockProof;
import io.hotshot4j.light.BlockTree;
import io.hotshot4j.light.MerklePath;
import io.hotshot4j.light.NamespaceProof;
import io.hotshot4j.light.NamespaceTree;
import io.hotshot4j.light.PayloadVerifier;
import io.hotshot4j.light.RangeProof;
import io.hotshot4j.light.SettlementProof;
import java.net.URI;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.IntUnaryOperator;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

/** A {@link ScriptedNode}'s routes for a DA committee. It is honest unless a test sets a field. */
final class ScriptedTree implements Function<String, Answer> {
  private static final List<KeyPair> KEYS =
      IntStream.range(0, 8).mapToObj(Ed25519::insecureKeyPair).toList();
  private static final List<EthereumKey> SIGNERS =
      KEYS.stream().map(key -> EthereumKey.ofMember(key::deriveSecret)).toList();
  private static final Committee FOUNDERS =
      Committee.ofEqualStake(Ed25519.publicKeys(TestChain.KEYS));
  static final Genesis GENESIS =
      Genesis.of(FOUNDERS)
          .withAvailability(Availability.committee(2))
          .withApplication(addresses())
          .withProtocolVersion(3);

  private final TestChain chain;

  /** The heights that are void in the certified tree, and those that ranges call void. */
  volatile Set<Long> certifiedVoid;

  volatile Set<Long> claimedVoid;

  volatile IntUnaryOperator stateHeight = IntUnaryOperator.identity();
  volatile UnaryOperator<Epoch> epoch = UnaryOperator.identity();
  volatile List<Integer> signers = List.of(0, 3);
  volatile Hash network;
  volatile UnaryOperator<SettlementProof> lie = UnaryOperator.identity();

  ScriptedTree(TestChain chain, Set<Long> voids) {
    this.chain = chain;
    this.certifiedVoid = voids;
    this.claimedVoid = voids;
    this.network = chain.genesis().hash();
  }

  private static Bytes addresses() {
    try {
      return EthereumCommittee.genesisOf(
          FOUNDERS,
          TestChain.KEYS.stream()
              .map(key -> Optional.of(MemberAddress.of(key.publicKey(), key::deriveSecret)))
              .toList());
    } catch (DecodeException e) {
      throw new AssertionError(e);
    }
  }

  /** Replaces all founders. */
  static void endFirstEpoch(TestChain chain) {
    chain.end(
        4,
        3,
        new CanonicalWriter(33).u8(2).hash(committee(SIGNERS.subList(4, 8)).hash()).toBytes());
  }

  private static EthereumCommittee committee(List<EthereumKey> keys) {
    return EthereumCommittee.ofAddresses(
        FOUNDERS, keys.stream().map(key -> key.address().bytes()).toList());
  }

  private Block form(long height) {
    return certifiedVoid.contains(height)
        ? PayloadVerifier.standIn(chain.block(height))
        : chain.block(height);
  }

  private List<Hash> entries(long size) {
    return LongStream.range(0, size)
        .mapToObj(height -> BlockTree.leafHash(form(height).commitment()))
        .toList();
  }

  Hash rootBelow(long height) {
    return height == 0 ? Hash.ZERO : MerkleTree.root(entries(height));
  }

  private BlockProof path(long height, long size) {
    return new BlockProof(height >= size ? List.of() : MerklePath.of(entries(size), (int) height));
  }

  TreeCertificate certificate() {
    Block top = form(stateHeight.applyAsInt((int) chain.height()));
    long height = top.height().value();
    Epoch by = epoch.apply(chain.epochs().latest().epoch());
    List<EthereumKey> keys = by.equals(Epoch.FIRST) ? SIGNERS.subList(0, 4) : SIGNERS.subList(4, 8);
    List<Hash> state =
        List.of(
            word(top.leaf().epoch().value()),
            word(height),
            top.commitment(),
            rootBelow(height),
            Hash.ZERO,
            Hash.ZERO,
            Hash.ZERO);
    Hash signed = StateHashes.signingHash(network, state);
    return new TreeCertificate(
        state,
        by,
        committee(keys),
        signers.stream().map(index -> keys.get(index).sign(signed)).toList());
  }

  private static Hash word(long number) {
    return Hash.of(new AbiWriter().number(number).toBytes().toByteArray());
  }

  private SettlementProof proof(List<Block> blocks) {
    TreeCertificate certificate = certificate();
    return lie.apply(
        new SettlementProof(
            certificate.encoded(),
            blocks.stream().map(it -> path(it.height().value(), certificate.height())).toList()));
  }

  private RangeProof range(long from, long namespace) {
    RangeProof plain = chain.range(from, chain.height() + 1, namespace);
    NamespaceProof empty = NamespaceTree.of(Payload.EMPTY).prove(namespace);
    return new RangeProof(
        plain.blocks().stream()
            .map(it ->
                claimedVoid.contains(it.block().height().value())
                    ? new RangeProof.Content(it.block(), empty, List.of())
                    : it)
            .toList(),
        plain.above(),
        plain.finality());
  }

  @Override
  public Answer apply(String request) {
    String[] parts = URI.create(request).getPath().split("/", -1);
    long height = Long.parseLong(parts[4]);
    if (height > chain.height()) {
      return ScriptedNode.notFound("unknown_height");
    }
    CanonicalWriter body = new CanonicalWriter(1024);
    if (parts[3].equals("leaf")) {
      chain
          .block(height)
          .write(body)
          .bytes(
              chain
                  .range(height, height + 1, 0)
                  .finality()
                  .map(it -> it.write(new CanonicalWriter(1024)).toBytes())
                  .orElse(Bytes.EMPTY));
    } else if (parts.length == 5) {
      proof(List.of(chain.block(height))).write(body);
    } else if (parts[5].equals("at")) {
      path(height, Long.parseLong(parts[6])).write(form(height).write(body));
    } else {
      RangeProof range = range(height, Long.parseUnsignedLong(parts[7]));
      proof(range.settledForms()).write(range.write(body));
    }
    return new Answer(200, body.toBytes().toByteArray());
  }
}
