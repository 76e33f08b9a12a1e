package io.hotshot4j.examples.stake;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.hotshot4j.api.app.Application;
import io.hotshot4j.api.crypto.Claim;
import io.hotshot4j.api.crypto.EquivocationProof;
import io.hotshot4j.api.crypto.Signer;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Committee;
import io.hotshot4j.api.types.Epoch;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.api.types.PublicKey;
import io.hotshot4j.api.types.Statement;
import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.api.types.View;
import io.hotshot4j.crypto.Secp256k1;
import io.hotshot4j.runtimesim.app.ApplicationSimulation;
import io.hotshot4j.testkit.ApplicationTck;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.LongFunction;
import java.util.stream.LongStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class ProofOfStakeTest extends ApplicationTck {
  @Override
  protected Application application() {
    return new ProofOfStake(Secp256k1.verifier(), line -> {});
  }

  @Override
  protected Object state(Application application) {
    return ((ProofOfStake) application).ledger().toString();
  }

  // snippet:kit
  @Override
  protected boolean submitToOwnPool(Application application, List<Transaction> transactions) {
    transactions.forEach(((ProofOfStake) application)::submit);
    return true;
  }

  // end:kit

  static LongStream seeds() {
    return LongStream.rangeClosed(1, Long.getLong("seeds", 4));
  }

  private static EquivocationProof proof(
      Genesis genesis, PublicKey accused, Signer signer, long view) {
    LongFunction<Claim> timeout =
        highQc -> {
          var statement =
              Statement.timeout(genesis.domain(), Epoch.FIRST, new View(view), new View(highQc));
          return new Claim(accused, statement, signer.sign(statement).toCompletableFuture().join());
        };
    return EquivocationProof.of(timeout.apply(0), timeout.apply(1));
  }

  /**
   * Evidence against the first member in ever new views, and forged and foreign evidence against
   * the second.
   */
  private static Transaction transaction(List<Signer> members, int number) {
    Genesis genesis =
        Genesis.of(Committee.ofEqualStake(members.stream().map(Signer::publicKey).toList()));
    Signer guilty = members.get(0);
    Signer honest = members.get(1);
    return Transaction.of(
        switch (number % 20) {
          case 5 -> proof(genesis, honest.publicKey(), guilty, number).encoded();
          case 6 -> proof(genesis.withChainId(9), honest.publicKey(), honest, number).encoded();
          case 18, 19 -> proof(genesis, guilty.publicKey(), guilty, number).encoded();
          default -> Bytes.ofUtf8("note " + number);
        });
  }

  @ParameterizedTest(name = "seed {0}")
  @MethodSource("seeds")
  void removesOnlyTheGuiltyAndDecidesNothingTwice(long seed) {
    List<Signer> signers = new ArrayList<>();
    Map<ProofOfStake, List<String>> outputs = new LinkedHashMap<>();
    ApplicationSimulation.ofManaged(
            crypto -> {
              signers.add(crypto.signer());
              List<String> lines = new ArrayList<>();
              var application = new ProofOfStake(crypto.verifier(), lines::add);
              outputs.put(application, lines);
              return application;
            })
        .nodes(5)
        .ownPool(ProofOfStake::submit)
        .transactions(number -> transaction(signers.subList(0, 5), number))
        .state(this::state)
        .seed(seed)
        .run();

    outputs.values().forEach(lines -> assertEquals(Set.copyOf(lines).size(), lines.size()));
    Ledger last =
        outputs.keySet().stream().skip(outputs.size() - 1).findFirst().orElseThrow().ledger();
    assertEquals(
        signers.subList(1, 5).stream().map(Signer::publicKey).toList(),
        List.copyOf(last.stakes.keySet()));
    assertEquals(new Epoch(2), last.last.epoch());
    assertFalse(last.admits(transaction(signers.subList(0, 5), 1_019)));
    assertEquals(5, last.rewards.size());
  }
}
