package io.hotshot4j.rollup;

import static io.hotshot4j.api.types.StatementType.COMMIT;
import static io.hotshot4j.api.types.StatementType.VOTE;
import static io.hotshot4j.rollup.SampleChain.BOTH;
import static io.hotshot4j.rollup.SampleChain.ENDING;
import static io.hotshot4j.rollup.SampleChain.FIRST;
import static io.hotshot4j.rollup.SampleChain.GENESIS;
import static io.hotshot4j.rollup.SampleChain.LATER;
import static io.hotshot4j.rollup.SampleChain.MILLIS;
import static io.hotshot4j.rollup.SampleChain.QUORUM;
import static io.hotshot4j.rollup.SampleChain.SECOND;
import static io.hotshot4j.rollup.SampleChain.STATE;
import static io.hotshot4j.rollup.SampleChain.certify;
import static io.hotshot4j.rollup.SampleChain.child;
import static io.hotshot4j.rollup.SampleChain.end;
import static io.hotshot4j.rollup.SampleChain.header;
import static io.hotshot4j.rollup.SampleChain.linked;
import static io.hotshot4j.rollup.SampleChain.proof;
import static io.hotshot4j.rollup.SampleChain.state;
import static io.hotshot4j.rollup.SampleChain.votes;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.CanonicalWriter;
import io.hotshot4j.api.types.DecodeException;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.SignerSet;
import io.hotshot4j.api.types.Statement;
import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.crypto.Ed25519;
import io.hotshot4j.ethereum.internal.types.EthereumAddress;
import io.hotshot4j.ethereum.internal.types.EthereumKey;
import io.hotshot4j.l1.Claim;
import io.hotshot4j.l1.Withdrawal;
import io.hotshot4j.light.CertifiedStateProof;
import io.hotshot4j.light.FinalityVerifier;
import io.hotshot4j.settlement.internal.l1.StateBridgeContract;
import io.hotshot4j.state.internal.trie.Trie;
import io.hotshot4j.state.internal.wire.Eip712RequestCodec;
import io.hotshot4j.state.internal.wire.SignedRequest;
import io.hotshot4j.state.request.Request;
import io.hotshot4j.support.internal.json.Json;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The vectors of the specification. {@code -Dgolden.update=true} writes them anew. */
class WalletVectorsTest {
  private static final Path FILE = Path.of("../../../doc/spec/wallet-vectors.json");

  /** The seed of the insecure key pair 0. */
  private static final Bytes SECRET =
      Bytes.wrap(CanonicalWriter.tagged("hotshot4j/insecure-key", 4).i32(0).sha256().toByteArray());

  private static final String CALL = "{\"Send\":{\"note\":\"5 € for 🍕\",\"gwei\":\"500\"}}";
  private static final long SEQUENCE = 0xfedc_ba98_7654_3211L;
  private static final Instant EXPIRY = Instant.ofEpochMilli(MILLIS);

  @Test
  void theFileHasWhatTheLibrarySignsAndVerifies() throws Exception {
    Bytes address = EthereumKey.of(SECRET).address().bytes();
    var claim =
        new Claim(
            new Withdrawal(2, address, 500, OptionalLong.empty()),
            4,
            List.of(FIRST.commitment(), SECOND.commitment()));
    Object vectors =
        object(
            "genesis",
            GENESIS.encoded(),
            "genesisHash",
            GENESIS.hash(),
            "ed25519",
            ed25519(),
            "ethereum",
            ethereum(),
            "proofs",
            proofs(),
            "invalidProofs",
            invalidProofs(),
            "deposit",
            object("data", address, "calldata", StateBridgeContract.deposit(address)),
            "claim",
            object("encoded", claim.encoded(), "calldata", StateBridgeContract.claim(claim)));
    String text =
        Bytes.wrap(Json.write(vectors)).utf8().replaceAll(",(?=\\{?\")(?!\"type\")", ",\n") + "\n";
    if (Boolean.getBoolean("golden.update")) {
      Files.writeString(FILE, text);
    }
    assertEquals(Files.readString(FILE), text);
  }

  private static Object ed25519() throws DecodeException {
    var signer = Ed25519.signer(Ed25519.insecureKeyPair(0));
    Request request = Request.sign(GENESIS, signer, SEQUENCE, EXPIRY, Transaction.ofUtf8(CALL));
    return request(request, Statement.request(GENESIS.domain(), request.id()).encoded());
  }

  private static Object ethereum() throws DecodeException {
    Request request = Request.signEthereum(GENESIS, SECRET, SEQUENCE, EXPIRY, CALL);
    var account = new EthereumAddress(request.client().encoded());
    var vector =
        request(
            request,
            Eip712RequestCodec.signingHash(
                GENESIS.hash(), account, SEQUENCE, MILLIS, request.transaction()));
    vector.put(
        "typedData",
        object(
            "types",
                object(
                    "EIP712Domain",
                    fields("string name", "string version", "bytes32 salt"),
                    "Request",
                    fields("address account", "string call", "uint64 sequence", "uint64 expiry")),
            "primaryType", "Request",
            "domain", object("name", "HotShot", "version", "1", "salt", GENESIS.hash()),
            "message",
                object(
                    "account",
                    account.bytes(),
                    "call",
                    CALL,
                    "sequence",
                    SEQUENCE,
                    "expiry",
                    MILLIS)));
    return vector;
  }

  private static Object fields(String... declarations) {
    return Stream.of(declarations)
        .map(it -> it.split(" ", -1))
        .map(it -> object("name", it[1], "type", it[0]))
        .toList();
  }

  private static Map<String, Object> request(Request request, Object signed)
      throws DecodeException {
    Bytes signature = SignedRequest.decode(Transaction.of(request.encoded())).signature().encoded();
    return object(
        "secret",
        SECRET,
        "client",
        request.client().encoded(),
        "call",
        CALL,
        "sequence",
        SEQUENCE,
        "expiry",
        MILLIS,
        "signed",
        signed,
        "signature",
        signature,
        "id",
        request.id(),
        "encoded",
        request.encoded());
  }

  private static Object proofs() throws DecodeException {
    return List.of(
        valid("votes", "alice", proof(FIRST, STATE, "alice")),
        valid("a prefix of another key", "al", proof(FIRST, STATE, "al")),
        valid("absent at an empty slot", "carol", proof(FIRST, STATE, "carol")),
        valid("absent at another leaf", "bobby", proof(FIRST, STATE, "bobby")),
        valid("votes after an end", "alice", proof(LATER, votes(LATER, BOTH), end(QUORUM))),
        valid(
            "commit votes",
            "alice",
            proof(LATER, certify(LATER, LATER, COMMIT, BOTH), end(QUORUM))),
        valid("an ending block", "alice", linked(ENDING)),
        valid("linked to an end", "alice", linked(FIRST, SECOND.leaf())));
  }

  private static Object invalidProofs() {
    SignerSet few = SignerSet.of(1, 6, 7, 8, 9);
    Trie migrating = state("500", true);
    Block low = child(FIRST, 2, FIRST.header());
    Block beyond = child(ENDING, 1, FIRST.header());
    return List.of(
        invalid("too little stake", proof(FIRST, votes(FIRST, few))),
        invalid(
            "a signer is no member", proof(FIRST, votes(FIRST, QUORUM.union(SignerSet.of(10))))),
        invalid("another block's commit proof", proof(FIRST, votes(SECOND, QUORUM))),
        invalid("a gap between the views", proof(FIRST, certify(FIRST, SECOND, VOTE, QUORUM))),
        invalid("commit votes in version 1", proof(FIRST, certify(FIRST, FIRST, COMMIT, QUORUM))),
        invalid(
            "votes as commit votes", proof(LATER, certify(LATER, LATER, VOTE, BOTH), end(QUORUM))),
        invalid("a missing end", proof(LATER, votes(LATER, BOTH))),
        invalid("an end with too little stake", proof(LATER, votes(LATER, BOTH), end(few))),
        invalid("an ending block without its end", proof(ENDING, votes(ENDING, QUORUM))),
        invalid("former members", proof(beyond, votes(beyond, QUORUM), end(QUORUM))),
        invalid("not linked to the end", linked(low)),
        invalid("another state", proof(FIRST, state("900", false), "alice")),
        invalid("another key", proof(FIRST, STATE, "bob")),
        invalid("a migration", proof(child(FIRST, 1, header(migrating)), migrating, "alice")));
  }

  private static Optional<Bytes> verify(CertifiedStateProof proof, String key)
      throws DecodeException {
    return CertifiedStateProof.decode(proof.encoded())
        .verify(new FinalityVerifier(GENESIS, Ed25519.quorumScheme()), key);
  }

  private static Object valid(String name, String key, CertifiedStateProof proof)
      throws DecodeException {
    var vector =
        object(
            "name",
            name,
            "key",
            Bytes.ofUtf8(key),
            "height",
            proof.block().height().value(),
            "encoded",
            proof.encoded());
    verify(proof, key).ifPresent(value -> vector.put("value", plain(value)));
    return vector;
  }

  private static Object invalid(String name, CertifiedStateProof proof) {
    assertThrows(DecodeException.class, () -> verify(proof, "alice"), name);
    return object("name", name, "key", Bytes.ofUtf8("alice"), "encoded", proof.encoded());
  }

  private static Map<String, Object> object(Object... namesAndValues) {
    Map<String, Object> fields = new LinkedHashMap<>();
    for (int i = 0; i < namesAndValues.length; i += 2) {
      fields.put((String) namesAndValues[i], plain(namesAndValues[i + 1]));
    }
    return fields;
  }

  private static Object plain(Object value) {
    if (value instanceof Bytes bytes) {
      return "0x" + bytes.toHex();
    }
    if (value instanceof Long number) {
      return Long.toUnsignedString(number);
    }
    return value instanceof Hash ? value.toString() : value;
  }
}
