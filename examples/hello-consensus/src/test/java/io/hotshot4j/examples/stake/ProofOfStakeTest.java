package io.hotshot4j.examples.stake;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.app.Application;
import io.hotshot4j.api.crypto.Claim;
import io.hotshot4j.api.crypto.CryptoSuite;
import io.hotshot4j.api.crypto.EquivocationProof;
import io.hotshot4j.api.crypto.Signer;
import io.hotshot4j.api.crypto.Verifier;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Committee;
import io.hotshot4j.api.types.Epoch;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Member;
import io.hotshot4j.api.types.PublicKey;
import io.hotshot4j.api.types.Statement;
import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.api.types.View;
import io.hotshot4j.crypto.Secp256k1;
import io.hotshot4j.crypto.Secp256k1Key;
import io.hotshot4j.runtimesim.app.ApplicationSimulation;
import io.hotshot4j.testkit.ApplicationTck;
import io.hotshot4j.testkit.CommitteeTck;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.LongFunction;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class ProofOfStakeTest extends ApplicationTck {
  private static final Hash OLD_STATE = Wallets.funded().commitment();

  /** The parts of a node that survive a restart. */
  private record Host(Verifier verifier, Database database, List<String> output) {}

  private final Map<Application, Host> hosts = new LinkedHashMap<>();

  private ProofOfStake start(Verifier verifier) {
    return start(new Host(verifier, Wallets.database(), new ArrayList<>()));
  }

  private ProofOfStake start(Host host) {
    var application = Wallets.application(host.verifier(), host.output()::add, host.database());
    hosts.put(application, host);
    return application;
  }

  @AfterEach
  void closeDatabases() throws SQLException {
    for (Host host : hosts.values()) {
      host.database().sql().close();
    }
  }

  @Override
  protected Application application() {
    return start(Secp256k1.verifier());
  }

  @Override
  protected ProofOfStake restarted(Application application) {
    return start(Objects.requireNonNull(hosts.get(application)));
  }

  @Override
  protected Hash initialState() {
    return OLD_STATE;
  }

  @Override
  protected Transaction transaction(int number) {
    return Wallets.payment(number, "");
  }

  @Override
  protected Object state(Application application) {
    return ((ProofOfStake) application).ledger.commitment();
  }

  @Override
  protected boolean submitToOwnPool(Application application, List<Transaction> transactions) {
    transactions.forEach(((ProofOfStake) application)::submit);
    return true;
  }

  // snippet:keys
  @Override
  protected CryptoSuite memberCrypto(int member) {
    byte[] secret = Bytes.ofHex("%064x".formatted(member + 1)).toByteArray();
    return Secp256k1.suite(Secp256k1Key.of(secret));
  }

  // end:keys

  @Test
  void theKitsMembersHaveTheGivenKeys() {
    assertEquals(
        IntStream.range(0, 4).mapToObj(i -> memberCrypto(i).signer().publicKey()).toList(),
        memberCommittee().members().stream().map(Member::key).toList());
  }

  @Nested
  class Deposits extends CommitteeTck {
    @Override
    protected Application application() {
      return start(Secp256k1.verifier());
    }

    @Override
    protected Hash initialState() {
      return OLD_STATE;
    }

    @Override
    protected List<Transaction> change(int number, Genesis genesis) {
      return List.of(Wallets.deposit(number, 0));
    }

    @Override
    protected boolean submitToOwnPool(Application application, List<Transaction> transactions) {
      return ProofOfStakeTest.this.submitToOwnPool(application, transactions);
    }
  }

  static LongStream seeds() {
    return LongStream.rangeClosed(1, Long.getLong("seeds", 3));
  }

  static Bytes proof(Genesis genesis, PublicKey accused, Signer signer, long view) {
    LongFunction<Claim> timeout =
        highQc -> {
          var statement =
              Statement.timeout(genesis.domain(), Epoch.FIRST, new View(view), new View(highQc));
          return new Claim(accused, statement, signer.sign(statement).toCompletableFuture().join());
        };
    return EquivocationProof.of(timeout.apply(0), timeout.apply(1)).encoded();
  }

  /** Payments, evidence against the first member, and forged evidence against the second. */
  private static Transaction traffic(List<Signer> members, int version, int number) {
    Genesis genesis =
        Genesis.of(Committee.ofEqualStake(members.stream().map(Signer::publicKey).toList()))
            .withInitialState(OLD_STATE)
            .withProtocolVersion(version);
    Signer guilty = members.get(0);
    Signer honest = members.get(1);
    return switch (number) {
      case 0 -> Transaction.of(proof(genesis, honest.publicKey(), guilty, 5));
      case 1 -> Transaction.of(proof(genesis.withChainId(9), honest.publicKey(), honest, 5));
      case 2, 3 -> Transaction.of(proof(genesis, guilty.publicKey(), guilty, number));
      default -> Wallets.payment(number - 4, "");
    };
  }

  /** Odd seeds use commit votes. The property "seeds" sets the number of seeds. */
  @ParameterizedTest(name = "seed {0}")
  @MethodSource("seeds")
  @Tag("slow")
  void survivesLostLogsAndRemovesOnlyTheGuilty(long seed) {
    List<Signer> signers = new ArrayList<>();
    List<String> lostLogs = new ArrayList<>();
    int version = 1 + (int) (seed % 2);
    ApplicationSimulation.ofManaged(
            crypto -> {
              signers.add(crypto.signer());
              return start(crypto.verifier());
            })
        .nodes(5)
        .protocolVersion(version)
        .initialState(OLD_STATE)
        .restarted(this::restarted)
        .ownPool(ProofOfStake::submit)
        .transactions(number -> traffic(signers.subList(0, 5), version, number))
        .state(this::state)
        .log(line -> {
          if (line.contains("loses its log")) {
            lostLogs.add(line);
          }
        })
        .seed(seed)
        .run();

    assertFalse(lostLogs.isEmpty());
    for (Host host : hosts.values()) {
      assertEquals(Set.copyOf(host.output()).size(), host.output().size(), "applied twice");
    }
    var application = (ProofOfStake) List.copyOf(hosts.keySet()).get(hosts.size() - 1);
    Ledger last = application.ledger;
    assertEquals(
        signers.subList(1, 5).stream().map(Signer::publicKey).toList(),
        last.members().stream().map(Member::key).toList());
    assertEquals(Wallets.OLD_BLOCKS + last.height, last.number);
    assertEquals(
        Wallets.OLD_BLOCKS * (long) Wallets.KEYS.size(),
        last.accounts.values().stream().mapToLong(Ledger.Account::balance).sum());
    assertTrue(last.accounts.values().stream().anyMatch(account -> account.nonce() > 0));
    assertTrue(last.accounts.values().stream().anyMatch(account -> account.reward() > 0));
  }
}
