package io.hotshot4j.examples.common.cli;

import io.hotshot4j.client.ClientException;
import io.hotshot4j.examples.common.ProgramException;
import io.hotshot4j.support.internal.http.RpcException;
import java.io.IOException;
import picocli.CommandLine.Command;

/** A subcommand that works with L1: it does one job and exits. */
@Command(sortOptions = false, usageHelpAutoWidth = true)
public abstract class Subcommand extends Program {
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
}
