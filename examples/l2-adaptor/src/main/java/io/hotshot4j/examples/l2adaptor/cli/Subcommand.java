package io.hotshot4j.examples.l2adaptor.cli;

import io.hotshot4j.client.ClientException;
import io.hotshot4j.examples.common.ProgramException;
import io.hotshot4j.examples.common.cli.Version;
import io.hotshot4j.support.internal.http.RpcException;
import java.io.IOException;
import java.io.PrintWriter;
import java.util.Objects;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/** A subcommand that works with L1: it does one job and exits. */
@Command(
    mixinStandardHelpOptions = true,
    sortOptions = false,
    usageHelpAutoWidth = true,
    versionProvider = Version.class)
public abstract class Subcommand implements Callable<Integer> {
  @Spec private @Nullable CommandSpec spec;

  /** Does the job. */
  protected abstract void run() throws IOException, InterruptedException;

  @Override
  public final Integer call() throws InterruptedException {
    try {
      run();
      return 0;
    } catch (RpcException e) {
      String advice = e.isUnreachable() ? "; check the provider's URL" : "";
      throw new ProgramException(e.getMessage() + advice, e);
    } catch (IOException | ClientException | IllegalArgumentException e) {
      throw new ProgramException(String.valueOf(e.getMessage()), e);
    }
  }

  /** Prints a result to standard output. */
  protected final void say(String line) {
    print(Objects.requireNonNull(spec).commandLine().getOut(), line);
  }

  /** Prints to standard error, so that scripts that read the results do not see it. */
  protected final void note(String line) {
    print(Objects.requireNonNull(spec).commandLine().getErr(), line);
  }

  private static void print(PrintWriter writer, String line) {
    writer.println(line);
    writer.flush();
  }
}
