package io.hotshot4j.program.internal.cli;

import io.hotshot4j.api.HotShotException;
import io.hotshot4j.client.ClientException;
import io.hotshot4j.ethereum.internal.http.RpcException;
import io.hotshot4j.ethereum.internal.l1.L1Client;
import io.hotshot4j.ethereum.internal.l1.WalletSettings.Completion;
import io.hotshot4j.program.internal.ProgramException;
import io.hotshot4j.support.internal.time.Scheduler;
import java.io.IOException;
import java.net.URI;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import picocli.CommandLine.Command;

/** A subcommand that works with L1: it does one job and exits. */
@Command(sortOptions = false, usageHelpAutoWidth = true)
public abstract class Subcommand extends Program {
  private final Map<List<URI>, L1Client> opened = new HashMap<>();
  private final List<Completion> payments = new ArrayList<>();
  private Scheduler time = Scheduler.SYSTEM;
  private Function<List<URI>, L1Client> connector = L1Client::open;

  /** Replaces the command's clock and its factory of L1 clients, for a simulation. */
  public final void runIn(Scheduler scheduler, Function<List<URI>, L1Client> clients) {
    time = scheduler;
    connector = clients;
  }

  /** Returns the scheduler that the command uses to wait. */
  protected final Scheduler time() {
    return time;
  }

  /**
   * Returns an L1 client for these provider URLs. The command opens one client per list of URLs,
   * and closes it when the command ends.
   */
  protected final L1Client open(List<URI> providers) {
    if (providers.isEmpty()) {
      throw new ProgramException("--l1-provider is required: the JSON-RPC URL of L1");
    }
    return opened.computeIfAbsent(providers, connector);
  }

  final void afterSuccess(Completion payment) {
    payments.add(payment);
  }

  /**
   * Marks the L1 payments that this command has made so far as complete in the payment journal, so
   * that an identical command pays again instead of resuming them. A failure is only a warning: the
   * command has succeeded, and an error would invite a repeat.
   */
  protected final void completePayments() throws InterruptedException {
    try {
      for (Completion payment : payments) {
        payment.run();
      }
      payments.clear();
    } catch (IOException e) {
      tell("warning: an equal command would resume this one instead of paying: " + e.getMessage());
    }
  }

  /** Does the subcommand's work. If it returns normally, the exit code is 0. */
  protected abstract void run() throws IOException, InterruptedException;

  @Override
  public final Integer call() throws InterruptedException {
    try {
      run();
      completePayments();
      return 0;
    } catch (RpcException e) {
      String advice = e.kind() == RpcException.Kind.UNREACHABLE ? "; check the provider's URL" : "";
      throw new ProgramException(e.getMessage() + advice, e);
    } catch (IOException | ClientException | HotShotException | IllegalArgumentException e) {
      throw new ProgramException(String.valueOf(e.getMessage()), e);
    } finally {
      opened.values().forEach(L1Client::close);
    }
  }
}
