package io.hotshot4j.examples.sequencer.cli;

import io.hotshot4j.api.PoolLimits;
import io.hotshot4j.api.types.DecodeException;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.client.ClientException;
import io.hotshot4j.client.HotShotClient;
import io.hotshot4j.examples.sequencer.node.AcceptedDamage;
import io.hotshot4j.examples.sequencer.node.AcceptedLog;
import io.hotshot4j.light.NamespacedTransaction;
import io.hotshot4j.node.NodeHome;
import io.hotshot4j.program.internal.ProgramException;
import io.hotshot4j.program.internal.cli.Converters;
import io.hotshot4j.program.internal.cli.ProgramNames;
import io.hotshot4j.program.internal.cli.SubmitToken;
import io.hotshot4j.program.internal.commands.MembersNode;
import io.hotshot4j.program.internal.commands.StateProgram;
import io.hotshot4j.support.internal.text.FailureText;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.JsonNode;

/** Submits a node's undecided transactions to another node, as any client would. */
@Command(
    name = "${bundle:program} resubmit",
    sortOptions = false,
    description =
        "Submits the undecided transactions of a data directory to another node, for example after"
            + " its member was removed while offline. Changes nothing in the directory, and may be"
            + " repeated. The node may be running.")
final class ResubmitProgram extends StateProgram {
  private static final String TOKEN_VARIABLE = "HOTSHOT4J_SUBMIT_TOKEN";

  @Parameters(paramLabel = "DIR", description = "Data directory of a sequencer.")
  private @Nullable Path directory;

  @Option(
      names = "--url",
      required = true,
      paramLabel = "URL",
      converter = Converters.Http.class,
      description = "HTTP API of a current member that is ready. Required.")
  private @Nullable URI url;

  @Option(
      names = "--submit-token-file",
      paramLabel = "FILE",
      description =
          "File with a token, if that member has --submit-tokens. [default: the token in "
              + TOKEN_VARIABLE
              + "]")
  private @Nullable Path tokenFile;

  @Mixin private SubmitToken submitToken = new SubmitToken();

  @Override
  protected void run() {
    NodeHome home = NodeHome.of(Objects.requireNonNull(directory));
    Genesis genesis =
        home.genesis()
            .orElseThrow(() -> new ProgramException(home.path() + " has no genesis.json"));
    Optional<String> token =
        submitToken.read(
            tokenFile, TOKEN_VARIABLE, environment(), List.of(Objects.requireNonNull(url)));
    Path log = home.path().resolve("accepted.log");
    // Reads the height first, because a running node raises it after marking what is decided.
    long checked = AcceptedLog.checkedHeight(log);
    Map<Hash, Transaction> accepted = read(log);
    try (HotShotClient client = HotShotClient.of(genesis, List.of(Objects.requireNonNull(url)))) {
      int submitted =
          submit(token.map(client::withPlainTextToken).orElse(client), accepted, checked);
      say(
          "submitted %d transactions; %d were decided already"
              .formatted(submitted, accepted.size() - submitted));
    } catch (ClientException | CompletionException | IllegalArgumentException | DecodeException e) {
      throw new ProgramException("cannot resubmit: " + FailureText.message(e), e);
    }
  }

  private Map<Hash, Transaction> read(Path file) {
    Map<Hash, Transaction> all = new LinkedHashMap<>();
    try {
      AcceptedDamage damage =
          AcceptedLog.read(file, PoolLimits.defaults(), each -> all.put(each.hash(), each));
      if (damage.isFound()) {
        say(file + " is damaged, or is being written: " + damage.describe());
      }
    } catch (IOException e) {
      throw new ProgramException("cannot read " + file + ": " + FailureText.describe(e), e);
    }
    return all;
  }

  /** Submits the undecided transactions, and returns their number once the node accepts them. */
  private int submit(HotShotClient client, Map<Hash, Transaction> accepted, long checked)
      throws DecodeException {
    MembersNode member = new MembersNode(Objects.requireNonNull(url), ProgramNames.SEQUENCER);
    requireReady(member);
    List<Transaction> undecided =
        accepted.values().stream().filter(each -> !isDecided(client, each.hash())).toList();
    requireReady(member);
    if (!undecided.isEmpty()) {
      requireBlocksAbove(checked, member.json("node/sync-status"), undecided);
    }
    List<CompletableFuture<Hash>> answers = new ArrayList<>();
    for (Transaction each : undecided) {
      NamespacedTransaction parts = NamespacedTransaction.of(each);
      answers.add(client.submitAsync(parts.namespace(), parts.payload()));
    }
    answers.forEach(CompletableFuture::join);
    return answers.size();
  }

  /**
   * Throws unless the node at {@code --url} reports that it is ready. A lagging node would report
   * decided transactions as undecided, and they would be decided twice.
   */
  private void requireReady(MembersNode member) {
    if (!member.isReady()) {
      throw new ProgramException(
          "the node at %s is not ready, so nothing was submitted; see its /readyz, or use another member"
              .formatted(url));
    }
  }

  /**
   * Throws unless the member has every block above a height, with its payload. Otherwise it reports
   * a transaction of such a block as unknown, and that would be decided twice.
   */
  private void requireBlocksAbove(long checked, JsonNode sync, List<Transaction> unknown) {
    long harmless =
        sync.path("missing_payloads").valueStream().filter(it -> it.asLong() <= checked).count();
    long missing = sync.path("missing_blocks").asLong() - sync.path("missing_leaves").asLong();
    if (sync.path("pruned_height").asLong() > checked || missing > harmless) {
      unknown.forEach(each -> say("in doubt: " + each.hash()));
      throw new ProgramException(
          ("the node at %s lacks blocks above height %d that may contain these transactions, so"
                  + " nothing was submitted. Use a member that has those blocks with their payloads."
                  + " If none has, only the clients can tell which had no effect, and submit them again")
              .formatted(url, checked));
    }
  }

  private boolean isDecided(HotShotClient client, Hash transaction) {
    try {
      return client.status(transaction).isDecided();
    } catch (ClientException e) {
      throw new ProgramException(
          "cannot tell whether transaction %s is decided, so nothing was submitted; try again, or use another member: %s"
              .formatted(transaction, FailureText.message(e)),
          e);
    }
  }
}
