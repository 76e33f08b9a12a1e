package io.hotshot4j.examples.evmnode.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.examples.evmnode.cli.LocalChain.Node;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Follows the advice of {@code recover} after a lost disk that the execution client survives. */
@Tag("slow")
class RecoverTest {
  @TempDir private Path directory;

  @Test
  void namesTheClientBeforeBlocksAreGivenUpAndRecognizesTheLongerChain() throws Exception {
    try (LocalChain chain = new LocalChain(directory, 1)) {
      Node member = chain.node(0);
      Node observer = chain.add();
      String backup = chain.file("backup").toString();
      member.start();
      member.get("/v0/evm/block/2");
      Command.run("backup", member.storage().toString(), backup).output();
      int saved = member.client.chain().size();
      member.get("/v0/evm/block/" + (saved + 15));
      member.stop();
      Files.move(member.storage(), observer.storage());
      Command.run("restore", backup, member.storage().toString()).output();
      member.start();
      member.get("/v0/status/recovery");

      String advice = recover(member, member);
      assertTrue(advice.matches("(?s).*State elsewhere: an execution client.*Next:.*"), advice);
      member.stop();
      member.client.wipe();
      String start = advice.replaceFirst("(?s).* recover-from \\S+ (\\S+) --backups.*", "$1");
      Command.run("recover-from", member.storage().toString(), start, "--backups").output();
      member.start("--idle-period=10s");
      member.get("/readyz");
      assertTrue(recover(member, member).contains("this node is ready"));

      // A backup of the abandoned chain belongs to no key, so it stands in for an observer.
      String late = chain.file("late").toString();
      Command.run("backup", observer.storage().toString(), late).output();
      Files.move(observer.storage(), chain.file("lost"));
      Command.run("restore", late, observer.storage().toString()).output();
      String route = "/v0/status/recovery";

      chain.await(
          "a new block", () -> !member.get(route).path("decided").asString("").equals(start));
      advice = recover(observer, member);
      assertTrue(advice.contains("the members continue another chain"), advice);
      assertEquals(1, advice.lines().filter(it -> it.contains("an execution client may")).count());
    }
  }

  private static String recover(Node node, Node asked) {
    String url = "http://127.0.0.1:" + asked.port;
    String advice =
        Command.run("recover", node.storage().toString(), url, "--key=" + node.keyFile()).output();
    System.out.println(advice);
    return advice;
  }
}
