package io.hotshot4j.fuzz;

import static io.hotshot4j.fuzz.Laws.require;

import io.hotshot4j.api.types.Committee;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.crypto.Ed25519;
import io.hotshot4j.examples.sequencer.verify.DocumentException;
import io.hotshot4j.examples.sequencer.verify.ProofChecker;
import io.hotshot4j.examples.sequencer.verify.ProofDocument;
import io.hotshot4j.examples.sequencer.verify.Verdict;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The input of the verify program, which must give a reason or a verdict for any bytes. */
public final class DocumentsFuzz {
  private static final ProofChecker CHECKER =
      new ProofChecker(
          Genesis.of(
                  Committee.ofEqualStake(Ed25519.publicKeys(List.of(Ed25519.insecureKeyPair(7)))))
              .withProtocolVersion(1));

  private DocumentsFuzz() {}

  /** One execution. */
  public static void fuzzerTestOneInput(byte[] data) {
    try {
      ProofDocument.parseSettlement(data);
    } catch (DocumentException e) {
      Laws.requireReason(e);
    }
    ProofDocument document;
    try {
      document = ProofDocument.parse(data);
    } catch (DocumentException e) {
      Laws.requireReason(e);
      return;
    }
    Verdict verdict = CHECKER.check(document, Optional.of(document), Optional.empty());
    require(verdict.text().length() > 5, "a verdict without words");
    require(!verdict.proven() || document.height() == 0, "a block that nobody signed is final");
  }

  /** Inputs to begin with; the corpus has real answers beside them. */
  public static Map<String, byte[]> seeds() {
    return Map.of(
        "settled",
        "{\"certificate\": \"0x00\", \"path\": []}".getBytes(StandardCharsets.UTF_8),
        "unknown",
        "{\"hash\": \"0x00\"}".getBytes(StandardCharsets.UTF_8),
        "duplicate",
        "{\"leaf\": 1, \"leaf\": 2}".getBytes(StandardCharsets.UTF_8));
  }
}
