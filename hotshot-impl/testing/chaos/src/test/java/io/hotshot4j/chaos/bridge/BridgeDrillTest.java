package io.hotshot4j.chaos.bridge;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.chaos.bridge.Evidence.Block;
import io.hotshot4j.chaos.bridge.Evidence.Effects;
import io.hotshot4j.chaos.bridge.Evidence.Entry;
import io.hotshot4j.chaos.bridge.Evidence.Payment;
import io.hotshot4j.chaos.bridge.Evidence.Sample;
import io.hotshot4j.chaos.process.DrillLauncher;
import io.hotshot4j.harness.Program;
import java.math.BigInteger;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.ObjectMapper;

/** The short form of {@code bridge-drill}. Its audit must then notice each falsified record. */
@Tag("slow")
@Tag("slow-network")
@Timeout(900)
class BridgeDrillTest {
  @Test
  void noFaultLosesOrCreatesEther(@TempDir(cleanup = CleanupMode.ON_SUCCESS) Path directory)
      throws Exception {
    DrillLauncher.sharePackages(directory.resolve("tools"), Program.tools());
    String seed = "--seed=" + Long.getLong("drill.seed", 1);
    String output = DrillLauncher.run(directory, "bridge-drill", "--minutes=0", seed);
    Matcher logs = Pattern.compile("the logs and homes are in (.+)").matcher(output);
    assertTrue(logs.find(), output);
    Evidence run =
        new ObjectMapper()
            .readValue(Path.of(logs.group(1), "evidence.json").toFile(), Evidence.class);
    assertEquals(List.of(), new BridgeAudit(run).findings());

    Entry removed =
        Evidence.all(run.removed(), Effects::deposits).stream()
            .filter(it -> !Evidence.all(run.chain(), Effects::deposits).contains(it))
            .findFirst()
            .orElseThrow();
    Entry failed =
        Evidence.all(run.chain(), Effects::deposits).stream()
            .filter(it -> !run.credits().contains(it))
            .findFirst()
            .orElseThrow();
    Entry first = run.withdrawals().getFirst();
    assertNoticed(run, "credited twice", it -> it.credits().add(it.credits().getFirst()));
    assertNoticed(run, "never credited", it -> it.credits().removeFirst());
    assertNoticed(run, "not a canonical deposit", it -> it.credits().add(removed));
    assertNoticed(run, "its handler failed", it -> it.credits().add(failed));
    assertNoticed(run, "executed twice", it -> it.withdrawals().add(first));
    assertNoticed(run, "contradicts the answer", it -> it.answers().put(first.id(), false));
    assertNoticed(run, "no removed L1 blocks", it -> it.forks().clear());

    Payment payment = Evidence.all(run.chain(), Effects::payments).getFirst();
    Payment larger = new Payment(payment.index(), payment.to(), payment.gwei() + 1);
    assertNoticedInBlock(run, "paid twice", it -> it.effects().payments().add(payment));
    assertNoticedInBlock(run, "never paid", it -> it.effects().payments().clear());
    assertNoticedInBlock(run, "not owed", it -> it.effects().payments().set(0, larger));
    assertNoticedInBlock(run, "the bridge has", it -> takeOneWei(it, run.bridge()));
    assertNoticedInBlock(run, "the balance of", it -> takeOneWei(it, payment.to()));
    assertNoticed(run, "the bridge has", it -> raiseLastSample(it, 0, 1));
    assertNoticed(run, "before it was finalized", it -> raiseLastSample(it, 1, 0));
  }

  private static void takeOneWei(Block block, String address) {
    block.balances().merge(address, BigInteger.ONE, BigInteger::subtract);
  }

  private static void raiseLastSample(Evidence run, long deposits, long gwei) {
    Block block = Faults.last(run.chain());
    Sample it = block.machine();
    Sample raised =
        new Sample(
            it.height(),
            it.delivered() + deposits,
            it.withdrawals(),
            it.spendable() + gwei,
            it.held() + gwei);
    run.chain().set(run.chain().size() - 1, copy(block, raised));
  }

  /** Changes the first block with a payment. */
  private static void assertNoticedInBlock(Evidence run, String finding, Consumer<Block> change) {
    assertNoticed(
        run,
        finding,
        copy ->
            change.accept(
                copy.chain().stream()
                    .filter(it -> !it.effects().payments().isEmpty())
                    .findFirst()
                    .orElseThrow()));
  }

  private static void assertNoticed(Evidence run, String finding, Consumer<Evidence> change) {
    Evidence copy =
        new Evidence(
            run.bridge(),
            new ArrayList<>(run.chain().stream().map(it -> copy(it, it.machine())).toList()),
            new ArrayList<>(run.forks()),
            new ArrayList<>(run.credits()),
            new ArrayList<>(run.withdrawals()),
            new HashMap<>(run.answers()),
            run.claimed());
    change.accept(copy);
    List<String> findings = new BridgeAudit(copy).findings();
    assertTrue(findings.stream().anyMatch(it -> it.contains(finding)), finding + ": " + findings);
  }

  private static Block copy(Block block, Sample machine) {
    Effects it = block.effects();
    return new Block(
        block.number(),
        block.hash(),
        block.finalized(),
        block.count(),
        new HashMap<>(block.balances()),
        new Effects(
            it.spent(),
            it.deposits(),
            new ArrayList<>(it.payments()),
            it.reverted(),
            it.updates(),
            it.confirms(),
            it.epochs()),
        machine);
  }
}
