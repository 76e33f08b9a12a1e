package io.hotshot4j.state.internal.app;

import static io.hotshot4j.state.internal.app.Driver.EXPIRY;
import static io.hotshot4j.state.internal.app.Driver.mentions;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.app.Verdict;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.CanonicalWriter;
import io.hotshot4j.api.types.DecodeException;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Payload;
import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.crypto.Ed25519;
import io.hotshot4j.ethereum.internal.types.EthereumKey;
import io.hotshot4j.ethereum.internal.types.EthereumSignature;
import io.hotshot4j.ethereum.internal.types.KeyRecovery;
import io.hotshot4j.ethereum.internal.types.RecoveringVerifier;
import io.hotshot4j.state.internal.exec.MemberUpgradeOrSkipConsent;
import io.hotshot4j.state.internal.wire.Eip712RequestCodec;
import io.hotshot4j.state.internal.wire.SignedRequest;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class EthereumRequestsTest {
  private static final Genesis GENESIS =
      Driver.withNewestRules(Driver.GENESIS.withMaxTransactions(10_000));
  private static final EthereumKey KEY = EthereumKey.of(Bytes.ofHex("11".repeat(32)));
  private static final Bytes ADDRESS = KEY.address().bytes();
  private static final BigInteger ORDER =
      new BigInteger("fffffffffffffffffffffffffffffffebaaedce6af48a03bbfd25e8cd0364141", 16);

  private final Driver node = new Driver(0, new TestBackend(), GENESIS);
  private final SignedRequest real = sign(GENESIS, -1, "add a 1; info");
  private final Bytes call = real.calls().getFirst().bytes();
  private final Bytes signature = real.signature().encoded();

  private static SignedRequest sign(Genesis genesis, long sequence, String text) {
    return Eip712RequestCodec.sign(genesis.hash(), KEY, sequence, EXPIRY, text);
  }

  private static Transaction encode(int format, Bytes client, Bytes signed, Bytes... calls) {
    var writer =
        new CanonicalWriter(0).u8(format).bytes(client).i64(-1).i64(EXPIRY).i32(calls.length);
    List.of(calls).forEach(writer::bytes);
    return Transaction.of(writer.bytes(signed).toBytes());
  }

  private static Verdict forced(Driver voter, Transaction request) {
    return Driver.join(
        voter.validate(voter.block(voter.tip, Payload.of(List.of(request)), Hash.ZERO)));
  }

  private static void requireRefused(Driver at, Transaction request, String why) {
    mentions(at.application.objectionTo(request).orElseThrow(), why);
    assertEquals(List.of(), at.application.admissions().admitted(List.of(request)));
    mentions(forced(at, request), why);
  }

  private Transaction resigned(Bytes s, int v) {
    return encode(
        4,
        ADDRESS,
        new CanonicalWriter(65).raw(signature.slice(0, 32)).raw(s).u8(v).toBytes(),
        call);
  }

  @Test
  void aRequestRunsOnceWithItsAddressAsTheClient() {
    assertEquals(real.encoded(), encode(4, ADDRESS, signature, call));
    Driver other = new Driver(1, new TestBackend(), GENESIS);
    other.decide(other.accept(node.next(real.encoded(), node.request("add a 10"))));
    mentions(other.application.decided().trace(real), ADDRESS.toHex());
    mentions(forced(other, real.encoded()), "executed before");
    assertEquals(11, other.get("a"));
  }

  @Test
  void otherEncodingsAreRefusedBeforeAndAfterTheRealOneIsCached() throws DecodeException {
    Bytes s = signature.slice(32, 32);
    Bytes high = Bytes.ofHex("%064x".formatted(ORDER.subtract(new BigInteger(1, s.toByteArray()))));
    int v = signature.get(64);
    Bytes flipped = SignedRequest.decode(resigned(s, 55 - v)).signature().encoded();
    Hash hash =
        Eip712RequestCodec.signingHash(
            GENESIS.hash(), KEY.address(), -1, EXPIRY, Transaction.of(call));
    Bytes recovered = EthereumSignature.decode(flipped).signer(hash).orElseThrow().bytes();
    for (int round = 0; round < 2; round++) {
      requireRefused(node, resigned(high, 55 - v), "half the curve order");
      requireRefused(node, resigned(s, v - 27), "27 or 28");
      requireRefused(node, resigned(s, 55 - v), "not signed");
      requireRefused(node, encode(4, recovered, flipped, call), "not signed");
      requireRefused(node, encode(4, ADDRESS, signature.slice(0, 64), call), "65 bytes");
      requireRefused(node, encode(1, ADDRESS, signature, call), "not signed");
      requireRefused(node, encode(4, ADDRESS, signature, call, call), "1 call, not 2");
      requireRefused(node, sign(GENESIS.withChainId(1), -1, call.utf8()).encoded(), "not signed");
      assertEquals(Optional.empty(), node.application.objectionTo(real.encoded()));
    }
  }

  @Test
  void theRecoveryOfAProgramsVerifierChecksTheSignatures() throws DecodeException {
    List<EthereumSignature> asked = new ArrayList<>();
    KeyRecovery recovery =
        (hash, given) -> {
          asked.add(given);
          return given.signer(hash);
        };
    var signatures =
        new RequestSignatureCache(
            GENESIS, new RecoveringVerifier(Ed25519.verifier(), recovery), _ -> {});
    Transaction flipped = resigned(signature.slice(32, 32), 55 - signature.get(64));

    assertTrue(signatures.verifyAll(List.of(real)));
    assertEquals(List.of(EthereumSignature.decode(signature)), asked);
    assertFalse(signatures.verifyAll(List.of(SignedRequest.decode(flipped))));
  }

  @Test
  void everyByteIsSigned() {
    for (int i = 0; i < real.encoded().bytes().length(); i++) {
      byte[] altered = real.encoded().bytes().toByteArray();
      altered[i] ^= 1;
      mentions(
          node.application.objectionTo(Transaction.of(Bytes.wrap(altered))), "not a valid request");
    }
  }

  @Test
  void aCallIsExactlyTheTextThatWasSigned() {
    Bytes ofReplacement = sign(GENESIS, -1, Bytes.ofHex("efbfbd").utf8()).signature().encoded();
    for (String malformed : List.of("ff", "c0af", "eda080", "f09f8d")) {
      requireRefused(node, encode(4, ADDRESS, ofReplacement, Bytes.ofHex(malformed)), "UTF-8");
    }
    Bytes ofComposed = sign(GENESIS, -1, "é").signature().encoded();
    requireRefused(node, encode(4, ADDRESS, ofComposed, Bytes.ofHex("65cc81")), "not signed");
    assertThrows(IllegalArgumentException.class, () -> sign(GENESIS, 0, "\ud800"));
  }

  @Test
  void noneHasTheFormOfADeclaration() {
    requireRefused(node, encode(4, ADDRESS, signature), "1 call, not 0");
    requireRefused(
        node,
        encode(4, Driver.signer(0).publicKey().encoded(), signature, call),
        "20 bytes, not 32");
  }

  @Test
  void aMixedBatchGivesEachRequestItsOwnVerdict() {
    List<SignedRequest> batch =
        List.of(
            sign(Driver.GENESIS, 0, ""),
            new Driver(0).request(9, EXPIRY),
            node.request(9, EXPIRY),
            real);
    RequestSignatureCache signatures = node.application.signatures();
    assertFalse(signatures.verifyAll(batch));
    assertEquals(
        batch.subList(2, 4),
        batch.stream().filter(it -> signatures.standing(it.encoded()) != null).toList());
  }

  @Test
  void earlierRulesRefuseARequestUntilTheSwitch() {
    for (Genesis genesis : List.of(Driver.GENESIS, L1Chain.GENESIS)) {
      Driver old = new Driver(0, new TestBackend(), genesis);
      Transaction request = sign(genesis, 0, "add a 1").encoded();
      assertEquals(List.of(), old.next(request).transactions());
      old.application.switches().approve(3);
      old.next(old.declarations(MemberUpgradeOrSkipConsent.ofRules(3), 0, 1, 2));
      mentions(forced(old, request), "needs state rules version 3");
      assertEquals(List.of(), old.application.admissions().admitted(List.of(request)));
      old.next();
      assertEquals(List.of(request), old.application.admissions().admitted(List.of(request)));
      old.next(request);
      assertEquals(1, old.get("a"));
    }
  }

  @Test
  void aLeaderTakesNoMoreThanVotersVerifyBeforeTheirBudget() {
    int max = BlockAssembler.MAX_WEIGHT / Eip712RequestCodec.weight(real.encoded());
    assertTrue(max < RequestQuarantine.MAX_REQUESTS);
    List<Transaction> all =
        IntStream.rangeClosed(0, max).mapToObj(i -> sign(GENESIS, i, "keep").encoded()).toList();
    node.application.admissions().prepare(Payload.of(all)).forEach(Runnable::run);
    assertEquals(
        max, all.stream().filter(it -> node.application.signatures().standing(it) != null).count());
    assertEquals(all.subList(0, max), node.next(all.toArray(Transaction[]::new)).transactions());
  }
}
