package io.hotshot4j.server.internal.program;

import io.hotshot4j.program.internal.ProgramException;
import io.hotshot4j.program.internal.cli.Subcommand;
import io.hotshot4j.server.internal.api.MachineTypes;
import io.hotshot4j.server.internal.web.TypeScript;
import io.hotshot4j.support.internal.text.FailureText;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** The {@code types} command, which writes a state machine's types as TypeScript declarations. */
@Command(
    name = "${bundle:program} types",
    description =
        "Writes the interface Machine, with the types of the calls, result, events, queries and tables."
            + " Pass it to the JavaScript client as connect<Machine>(options). Replaces the file.")
final class TypesProgram extends Subcommand {
  private final MachineTypes types;

  @Parameters(
      paramLabel = "FILE",
      arity = "0..1",
      description = "File to write. [default: machine.d.ts]")
  private Path file = Path.of("machine.d.ts");

  TypesProgram(MachineTypes types) {
    this.types = types;
  }

  @Override
  protected void run() {
    try {
      Files.writeString(file, TypeScript.of(types.schemas()));
    } catch (IOException e) {
      throw new ProgramException("cannot write " + file + ": " + FailureText.describe(e), e);
    }
    say("wrote " + file);
  }
}
