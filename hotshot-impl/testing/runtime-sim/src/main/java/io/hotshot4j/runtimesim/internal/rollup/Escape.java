package io.hotshot4j.runtimesim.internal.rollup;

import io.hotshot4j.api.HotShotException;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.ethereum.internal.types.EthereumAddress;
import io.hotshot4j.l1.L1Message;
import io.hotshot4j.rollup.BridgeExit;
import io.hotshot4j.rollup.ExitProofWriter;
import io.hotshot4j.rollup.ExitProofs;
import io.hotshot4j.settlement.internal.l1.StateBridgeContract;
import io.hotshot4j.sim.kit.Violation;
import io.hotshot4j.state.Backend;
import io.hotshot4j.state.StateReplay;
import io.hotshot4j.support.internal.json.Json;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/** Freezes the bridge of a rollup that has halted, and has all holders take their ether out. */
record Escape(World world, Halt halt, Disks disks) {
  void run() throws IOException, InterruptedException {
    boolean isFreezable =
        world.time.until(
            world::isFreezable, Duration.ofSeconds(5), Plan.SHORT_DELAY.plusMinutes(1));
    if (!isFreezable && world.exit().orElseThrow().anchorHeight() == 0) {
      // A bridge that has never opened cannot be frozen, so it must have taken no ether.
      Violation.unless(
          world.l1.latest().balance(world.bridge).signum() == 0,
          "frozen funds",
          () -> "a bridge that has never opened holds ether");
      world.count("halts before the opening");
      halt.endAll();
      return;
    }
    Violation.unless(
        isFreezable, "frozen funds", () -> "the bridge of a halted chain cannot be frozen");
    world.awaitL1Block();
    new Client(world, "third party").run(it -> it.exit().freeze());
    world.log("the bridge is frozen at height " + world.exit().orElseThrow().anchorHeight());
    world.count("freezes");
    halt.endAll();
    Optional<Path> proofs = writeProofs();
    for (Holder holder : world.shuffled(world.books.holders)) {
      if (holder instanceof ContractWallet wallet && !wallet.takesEther) {
        direct(wallet, proofs);
      }
      recover(holder, proofs.map(ExitProofs::in).orElse(ExitProofs.none()));
    }
    world.books.check();
    world.books.checkRefunded();
    if (proofs.isPresent()) {
      world.books.checkEscaped();
    }
  }

  /** Repeats the recovery until it pays nothing, perhaps after one that is killed. */
  private void recover(Holder holder, ExitProofs proofs) throws IOException, InterruptedException {
    Client.Job<BridgeExit.Funds> job =
        it -> it.exit("0x" + holder.account.address().toHex()).recover(proofs);
    if (world.dice.chance(0.3)) {
      var _ = holder.client.start(job);
      world.sleep(0, 30);
      holder.client.restart();
      world.count("restarted escapes");
    }
    for (BridgeExit.Funds paid = holder.client.run(job); paid.totalGwei() > 0; ) {
      world.log("%s recovers %s gwei".formatted(holder, paid.totalGwei()));
      if (paid.balanceGwei() > 0) {
        world.count("escapes");
      }
      long before = world.books.paid(world.l1.finalizedLedger(), holder);
      paid = holder.client.run(job);
      Violation.unless(
          paid.totalGwei() == world.books.paid(world.l1.latest(), holder) - before,
          "early outcome",
          () -> "the recoveries of " + holder + " report other amounts than L1 has finalized");
    }
  }

  /** Has a wallet that refuses ether send its deposits and balance to another address. */
  private void direct(ContractWallet wallet, Optional<Path> proofs)
      throws IOException, InterruptedException {
    EthereumAddress heir = new EthereumAddress(wallet.account.address());
    List<Bytes> calls = new ArrayList<>();
    for (L1Message it : world.l1.latest().messages(world.bridge)) {
      calls.add(StateBridgeContract.refundTo(it.index(), heir));
    }
    String name = "accounts/0x" + wallet.address.bytes().toHex() + ".json";
    Optional<Path> file = proofs.map(it -> it.resolve(name)).filter(Files::exists);
    if (file.isPresent()) {
      Bytes proof = Json.parse(name, Files.readAllBytes(file.get())).field("proof").bytes();
      calls.addAll(Collections.nCopies(2, StateBridgeContract.escapeTo(heir, proof)));
      world.count("escapes to another address");
    }
    calls.forEach(it -> world.l1.transact(wallet.address, world.bridge, it, BigInteger.ZERO));
    long block = world.l1.head() + 1;
    world.await("L1 to finalize them", () -> world.l1.finalized() >= block);
  }

  /**
   * Asks one correct node that has reached the anchor. Empty if all of them have lost their data.
   */
  private Optional<Path> writeProofs() throws IOException {
    long anchor = world.exit().orElseThrow().anchorHeight();
    Optional<Site> survivor =
        world.shuffled(world.inService()).stream()
            .filter(it -> it.decidedHeight >= anchor)
            .findFirst();
    if (survivor.isEmpty()) {
      world.count("freezes without any data");
      return Optional.empty();
    }
    Site site = survivor.get();
    boolean isBackup = world.dice.chance(0.5);
    Path source = isBackup ? disks.backUp(site) : site.host.home().path();
    Path directory = world.hosts.file("proofs");
    world.log("%s, at height %s, proves the anchor".formatted(site, site.decidedHeight));
    try {
      ExitProofWriter.of(
              StateReplay.of(source, world.workload.machine(world.release)), world.cash().table())
          .bridge(world.bridge.toString(), world.reliableProvider())
          .write(Backend.memory(), directory);
    } catch (HotShotException e) {
      throw new Violation("no proofs", site + " cannot prove the anchor: " + e.getMessage());
    }
    world.count(isBackup ? "proofs from a backup" : "proofs from a directory");
    if (site.decidedHeight > anchor + 2 * world.retainedBlocks && site.prunes) {
      world.count("proofs from beyond a node's retention");
    }
    return Optional.of(directory);
  }
}
