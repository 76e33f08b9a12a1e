package io.hotshot4j.chaos.bridge;

import static io.hotshot4j.chaos.bridge.Evidence.all;
import static io.hotshot4j.chaos.bridge.Evidence.sum;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.chaos.bridge.Evidence.Block;
import io.hotshot4j.chaos.bridge.Evidence.Effects;
import io.hotshot4j.chaos.bridge.Evidence.Sample;
import io.hotshot4j.chaos.bridge.Network.Node;
import io.hotshot4j.crypto.Ed25519;
import io.hotshot4j.harness.ProxyProvider;
import io.hotshot4j.harness.ScenarioException;
import io.hotshot4j.node.members.Change;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicBoolean;

/** Each fault waits until it has hit something and the rollup has recovered, and describes it. */
record Faults(BridgeDrill drill, L1Chain l1, Network network, Random random) {
  /** Returns the faults of every run. The last needs the new member for a quorum. */
  List<Callable<String>> first() {
    return List.of(
        () -> reorganize(false),
        this::changeMembers,
        () -> outage(false),
        this::killWriter,
        this::killFounder);
  }

  /** Returns the faults of a further round, in random order. */
  List<Callable<String>> further() {
    List<Callable<String>> faults =
        new ArrayList<>(
            List.of(
                () -> reorganize(false),
                () -> reorganize(true),
                () -> outage(true),
                this::killWriter,
                this::killFounder,
                this::killAll));
    Collections.shuffle(faults, random);
    return faults;
  }

  private static boolean hasEverything(List<Block> blocks) {
    return all(blocks, Effects::deposits).stream().anyMatch(it -> it.id().startsWith("credit"))
        && !all(blocks.subList(0, blocks.size() / 2), Effects::deposits).isEmpty()
        && !all(blocks, Effects::payments).isEmpty()
        && sum(blocks, Effects::updates) > 0
        && sum(blocks, Effects::confirms) > 0;
  }

  private String reorganize(boolean someReturn) {
    Map<String, Boolean> returns = new HashMap<>();
    Random coin = new Random(random.nextLong());
    List<Block> fork = new ArrayList<>();
    // Fewer and fuller blocks keep more transactions unfinalized.
    drill.slowL1(true);
    drill.await(
        "unfinalized blocks have a deposit, a claim, a state update and a confirm",
        () ->
            fork.addAll(
                l1.reorganize(
                    Faults::hasEverything,
                    from -> someReturn && returns.computeIfAbsent(from, _ -> coin.nextBoolean()))));
    drill.slowL1(false);

    awaitConfirm();
    return "reorganized %d L1 blocks with %d deposits, %d claims, %d state updates and %d confirms%s"
        .formatted(
            fork.size(),
            all(fork, Effects::deposits).size(),
            all(fork, Effects::payments).size(),
            sum(fork, Effects::updates),
            sum(fork, Effects::confirms),
            someReturn ? "; some senders' transactions returned to the pool" : "");
  }

  private String changeMembers() throws Exception {
    Node joiner = network.joiner();
    Node leaver = network.founders().get(1 + random.nextInt(3));
    Node writer = network.writer();
    awaitCatchUp(joiner, network.newest().height());
    network.stopServing(leaver);
    String proposal = network.ask(writer, "propose " + leaver + " " + joiner);
    Change change = Change.decode(Bytes.ofHex(proposal));
    for (Node founder : network.founders()) {
      change = change.approvedBy(Ed25519.suite(founder.home().key()).signer());
    }
    network.ask(writer, "submit " + change.encoded().toHex());
    drill.await(
        leaver + " may leave",
        () ->
            network.ask(leaver, "member " + leaver).equals("false")
                && network.ask(joiner, "member " + joiner).equals("true")
                && network.ask(leaver, "stay").isEmpty());
    network.kill(List.of(leaver));
    network.serve(joiner);
    drill.await(
        "the light client has the new members", () -> sum(l1.blocks(), Effects::epochs) > 0);
    return joiner + " replaced " + leaver + ", and the light client followed";
  }

  private String outage(boolean withRestart) {
    List<Node> members = network.running();
    int first = random.nextInt(3);
    for (int i = 0; i < members.size(); i++) {
      ProxyProvider provider = members.get(i).provider();
      provider.set(
          List.of(
                  ProxyProvider.Fault.UNAVAILABLE,
                  ProxyProvider.Fault.DISCONNECTS,
                  provider.silence())
              .get((first + i) % 3));
    }
    drill.await(
        "every member has lost its provider",
        () -> members.stream().allMatch(it -> it.provider().calls() > 0));
    long sent = last(l1.blocks()).count();
    Sample before = network.newest();
    if (withRestart) {
      List<Node> victim = List.of(members.get(random.nextInt(members.size())));
      network.kill(victim);
      restart(victim);
    }
    drill.await(
        "blocks continue while finalized deposits wait",
        () ->
            network.newest().height() >= before.height() + 10
                && network.newest().withdrawals() > before.withdrawals()
                && last(l1.finalizedBlocks()).count() > sent);
    Sample after = network.newest();
    long finalized = last(l1.finalizedBlocks()).count();
    if (after.delivered() > sent) {
      throw new ScenarioException("a deposit was delivered that no member can have read");
    }
    long failed = members.stream().mapToLong(it -> it.provider().calls()).sum();
    members.forEach(it -> it.provider().set(ProxyProvider.Fault.NONE));
    drill.await("the waiting deposits arrive", () -> network.newest().delivered() >= finalized);
    return "all providers failed %d requests%s; %d blocks were decided, and %d deposits waited"
        .formatted(
            failed,
            withRestart ? ", and a member restarted" : "",
            after.height() - before.height(),
            finalized - after.delivered());
  }

  private String killWriter() {
    List<Node> writer = List.of(network.writer());
    AtomicBoolean isKilled = new AtomicBoolean();
    onNextTransaction(
        network.writer().provider(),
        () -> {
          network.kill(writer);
          isKilled.set(true);
        });
    drill.await("the writer sends a transaction", isKilled::get);
    long missed = restart(writer);
    awaitConfirm();
    return "killed the writer before the answer to its transaction; it was back after %d blocks"
        .formatted(missed);
  }

  private String killFounder() {
    List<Node> founders = new ArrayList<>(network.running());
    founders.removeAll(List.of(network.writer(), network.joiner()));
    List<Node> victim = List.of(founders.get(random.nextInt(founders.size())));
    network.kill(victim);
    long sent = last(l1.blocks()).count();
    drill.await("the other three deliver a deposit", () -> network.newest().delivered() > sent);
    return "killed %s; the others delivered deposits, and it was back after %d blocks"
        .formatted(victim.getFirst(), restart(victim));
  }

  private String killAll() {
    List<Node> members = network.running();
    network.kill(members);
    long waiting = last(l1.blocks()).count() - network.newest().delivered();
    restart(members);
    awaitConfirm();
    return "killed all members at once, with %d deposits undelivered".formatted(waiting);
  }

  /** Starts nodes, and returns how many blocks were decided until they had caught up. */
  private long restart(List<Node> nodes) {
    long height = network.newest().height();
    nodes.forEach(network::start);
    for (Node node : nodes) {
      drill.await(node + " is ready", () -> network.ask(node, "ready").equals("true"));
      network.serve(node);
      awaitCatchUp(node, height);
    }
    return network.newest().height() - height;
  }

  private void awaitCatchUp(Node node, long height) {
    drill.await(node + " catches up", () -> network.sample(node).height() > height);
  }

  private void awaitConfirm() {
    int confirms = sum(l1.blocks(), Effects::confirms);
    drill.await("the writer confirms again", () -> sum(l1.blocks(), Effects::confirms) > confirms);
  }

  static Block last(List<Block> blocks) {
    return blocks.getLast();
  }

  /** Runs an action once, when L1 has taken a transaction and the client does not know that yet. */
  private static void onNextTransaction(ProxyProvider provider, Runnable action) {
    provider.set((request, next) -> {
      var response = next.answer(request);
      if (ProxyProvider.method(request).equals("eth_sendRawTransaction")
          && response.has("result")) {
        provider.set(ProxyProvider.Fault.NONE);
        action.run();
      }
      return response;
    });
  }
}
