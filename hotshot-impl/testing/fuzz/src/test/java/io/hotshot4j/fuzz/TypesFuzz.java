package io.hotshot4j.fuzz;

import static io.hotshot4j.fuzz.Laws.canonical;
import static io.hotshot4j.fuzz.Laws.require;
import static io.hotshot4j.fuzz.Laws.whole;

import io.hotshot4j.api.crypto.Epochs;
import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.BlockHeader;
import io.hotshot4j.api.types.BlockLimits;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.CanonicalWriter;
import io.hotshot4j.api.types.CommitProof;
import io.hotshot4j.api.types.EpochEnd;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Leaf;
import io.hotshot4j.api.types.Membership;
import io.hotshot4j.api.types.NextEpoch;
import io.hotshot4j.api.types.Payload;
import io.hotshot4j.api.types.QuorumCertificate;
import io.hotshot4j.api.types.Signature;
import io.hotshot4j.api.types.SignerSet;
import io.hotshot4j.api.types.SigningDomain;
import io.hotshot4j.api.types.TimeoutCertificate;
import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.crypto.Ed25519;
import io.hotshot4j.l1.Claim;
import io.hotshot4j.l1.L1Batch;
import io.hotshot4j.l1.L1Block;
import io.hotshot4j.l1.L1Entry;
import io.hotshot4j.l1.L1Message;
import io.hotshot4j.l1.Withdrawal;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;

/**
 * B-15, B-19, B-28, B-34: the canonical encodings of hotshot-api, L1 entries and claims. The first
 * byte selects one.
 */
public final class TypesFuzz {
  private TypesFuzz() {}

  /** One execution. */
  public static void fuzzerTestOneInput(byte[] data) {
    if (data.length == 0) {
      return;
    }
    byte[] body = Samples.behindSelector(data);
    switch (data[0] & 0xff) {
      case 0 -> genesis(body);
      case 1 -> canonical(body, 32, whole(Leaf::read), v -> Samples.written(v::write));
      case 2 -> canonical(body, 32, whole(BlockHeader::read), v -> Samples.written(v::write));
      case 3 -> canonical(body, 32, whole(Block::read), v -> Samples.written(v::write));
      case 4 -> canonical(body, 32, whole(QuorumCertificate::read), v -> Samples.written(v::write));
      case 5 -> timeoutCertificate(body);
      case 6 -> canonical(body, 32, whole(CommitProof::read), v -> Samples.written(v::write));
      case 7 -> payload(body);
      case 8 -> signers(body);
      case 9 -> end(body);
      case 10 -> canonical(body, 32, L1Entry::decode, L1Entry::encoded);
      case 11 -> canonical(body, 32, whole(Withdrawal::read), Withdrawal::encoded);
      case 12 -> canonical(body, 32, Claim::decode, Claim::encoded);
      case 13 -> canonical(body, 32, whole(BlockLimits::read), v -> Samples.written(v::write));
      case 14 -> nextEpoch(body);
      default -> {}
    }
  }

  private static void genesis(byte[] body) {
    canonical(body, 64, Genesis::decode, Genesis::encoded)
        .ifPresent(genesis -> {
          long twice = 2 * genesis.committee().totalStake();
          int version = genesis.domain().protocolVersion();
          require(
              version >= 1 && version <= SigningDomain.NEWEST_VERSION,
              "protocol version " + version);
          require(twice > 0, "the stakes overflow");
          require(genesis.committee().quorum() * 3 > twice, "the quorum is too small");
        });
  }

  private static void timeoutCertificate(byte[] body) {
    canonical(body, 64, whole(TimeoutCertificate::read), v -> Samples.written(v::write))
        .ifPresent(tc -> require(tc.signers().size() >= 0, "signers cannot be counted"));
  }

  /** Against a naive reading: hashes by the JDK, counts by the bytes. */
  private static void payload(byte[] body) {
    canonical(body, 512, input -> Payload.decode(input, 10_000), Payload::encoded)
        .ifPresent(payload -> {
          int bytes = payload.transactions().isEmpty() ? 0 : 4;
          for (Transaction transaction : payload.transactions()) {
            bytes += Payload.encodedLength(transaction);
            require(
                Bytes.wrap(transaction.hash().toByteArray()).equals(leafHash(transaction.bytes())),
                "another hash than RFC 6962's");
          }
          require(bytes == body.length, "the transactions are not all there is");
        });
  }

  private static Bytes leafHash(Bytes transaction) {
    try {
      MessageDigest digest = MessageDigest.getInstance("SHA-256");
      digest.update((byte) 0);
      return Bytes.wrap(digest.digest(transaction.toByteArray()));
    } catch (NoSuchAlgorithmException e) {
      throw new AssertionError(e);
    }
  }

  /** Against counting bits. */
  private static void signers(byte[] body) {
    canonical(body, 32, SignerSet::decode, SignerSet::encoded)
        .ifPresent(signers -> {
          int size = 0;
          for (int index = 0; index < 8 * body.length; index++) {
            boolean set = (body[index / 8] >> index % 8 & 1) == 1;
            require(set == signers.contains(index), "index " + index);
            size += set ? 1 : 0;
          }
          require(size == signers.size(), "size " + signers.size());
          require(signers.indices().length == size, "indices " + signers);
          require(signers.length() > 8 * body.length - 8 || size == 0, "length " + signers);
        });
  }

  /** An end that decodes can be judged, and its proof is about its block unless it is too long. */
  private static void end(byte[] body) {
    canonical(body, 64, EpochEnd::decode, EpochEnd::encoded)
        .ifPresent(end -> {
          Epochs epochs = new Epochs(Samples.GENESIS, Ed25519.quorumScheme());
          require(epochs.add(end).isPresent(), "an end without signatures is accepted");
          require(
              end.closing().size() > CommitProof.MAX_PATH
                  || EpochEnd.of(end.block(), end.proof()).equals(Optional.of(end)),
              "the proof gives another end");
        });
  }

  /** Limits that an epoch accepts never fall or pass a ceiling, and have only one encoding. */
  private static void nextEpoch(byte[] body) {
    canonical(body, 64, whole(NextEpoch::read), v -> Samples.written(v::write))
        .ifPresent(next -> {
          Membership now =
              Membership.of(Samples.GENESIS.withProtocolVersion(SigningDomain.LIMITS_VERSION));
          next.raisedLimits()
              .ifPresent(raise ->
                  require(
                      next.equals(
                          NextEpoch.of(next.protocolVersion(), next.committee()).raisingTo(raise)),
                      "a raise has a second encoding"));
          if (now.objectionTo(next).isEmpty()) {
            BlockLimits after = now.limitsAfter(next);
            require(
                after.maxBlockBytes() >= now.limits().maxBlockBytes()
                    && after.maxTransactions() >= now.limits().maxTransactions(),
                "the limits fall to " + after);
            require(
                after.maxBlockBytes() <= Genesis.MOST_BLOCK_BYTES
                    && after.maxTransactions() <= BlockLimits.MAX_TRANSACTIONS,
                "the limits rise to " + after);
          }
        });
  }

  /** An ending header with members of a certificate scheme that this release does not know. */
  private static Bytes ending(Bytes header, int count) {
    int length = Samples.BLOCK.header().application().length();
    byte[] bytes = header.toByteArray();
    bytes[bytes.length - length - 4] |= (byte) 0x80;
    CanonicalWriter writer =
        new CanonicalWriter(256).raw(Bytes.wrap(bytes)).i32(2).u8(1).i32(count);
    for (int i = 0; i < count; i++) {
      writer.bytes(Samples.KEYS.get(i).publicKey().encoded()).i64(1).bytes(Bytes.ofUtf8("data"));
    }
    return writer.toBytes();
  }

  /** Inputs to begin with. */
  public static Map<String, byte[]> seeds() {
    Map<String, byte[]> seeds = new LinkedHashMap<>();
    List<Bytes> encodings =
        List.of(
            Samples.GENESIS.encoded(),
            Samples.written(Samples.BLOCK.leaf()::write),
            Samples.written(Samples.BLOCK.header()::write),
            Samples.written(Samples.BLOCK::write),
            Samples.written(Samples.QC::write),
            Samples.written(Samples.TC::write),
            Samples.written(Samples.PROOF::write),
            Samples.PAYLOAD.encoded(),
            SignerSet.of(0, 9, 100, 4095).encoded());
    List<String> names =
        List.of("genesis", "leaf", "header", "block", "qc", "tc", "proof", "payload", "signers");
    for (int i = 0; i < names.size(); i++) {
      seeds.put(names.get(i), Samples.selected(i, encodings.get(i)));
    }
    Bytes named = Samples.GENESIS.withInitialState(Samples.hash(9)).encoded();
    seeds.put("genesis-state", Samples.selected(0, named));
    Bytes later = new CanonicalWriter(256).raw(Samples.GENESIS.encoded()).i32(3).toBytes();
    seeds.put("genesis-later-version", Samples.selected(0, later));
    seeds.put(
        "genesis-version-2", Samples.selected(0, Samples.GENESIS.withProtocolVersion(2).encoded()));
    Block last = EndSamples.END.block();
    seeds.put("header-ending", Samples.selected(2, Samples.written(last.header()::write)));
    seeds.put("header-ending-no-members", Samples.selected(2, ending(encodings.get(2), 0)));
    seeds.put("header-ending-later-scheme", Samples.selected(2, ending(encodings.get(2), 1)));
    seeds.put("block-ending", Samples.selected(3, Samples.written(last::write)));
    seeds.put("proof-closing", Samples.selected(6, Samples.written(EndSamples.END.proof()::write)));
    seeds.put("end", Samples.selected(9, EndSamples.END.encoded()));
    NextEpoch raise = EndSamples.RAISE.next();
    seeds.put("end-raising", Samples.selected(9, EndSamples.RAISE.encoded()));
    seeds.put(
        "limits", Samples.selected(13, Samples.written(raise.raisedLimits().orElseThrow()::write)));
    seeds.put("next-epoch", Samples.selected(14, Samples.written(EndSamples.END.next()::write)));
    seeds.put("next-epoch-raising", Samples.selected(14, Samples.written(raise::write)));
    seeds.put("header-closing", Samples.selected(2, Samples.written(Samples.ZEROS::write)));
    seeds.put("l1-entry", Samples.selected(10, l1Entry().encoded()));
    Withdrawal refund = new Withdrawal(1, Bytes.wrap(new byte[20]), 2, OptionalLong.of(3));
    seeds.put("withdrawal", Samples.selected(11, refund.encoded()));
    seeds.put("claim", Samples.selected(12, new Claim(refund, 2, List.of(Hash.ZERO)).encoded()));
    return seeds;
  }

  private static L1Entry l1Entry() {
    Bytes address = Bytes.wrap(new byte[20]);
    L1Message message = new L1Message(5, address, 7, 0, Bytes.ofUtf8("data"));
    L1Batch batch = new L1Batch(address, new L1Block(8, Samples.hash(1), 9), 5, List.of(message));
    Signature signature = new Signature(Bytes.wrap(new byte[64]));
    return new L1Entry(batch, new TreeMap<>(Map.of(0, signature, 2, signature)));
  }
}
