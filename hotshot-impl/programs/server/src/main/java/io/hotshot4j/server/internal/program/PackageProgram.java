package io.hotshot4j.server.internal.program;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.primitives.Bytes;
import io.hotshot4j.program.internal.ProgramException;
import io.hotshot4j.program.internal.cli.Subcommand;
import io.hotshot4j.support.internal.file.DurableFiles;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/**
 * The {@code package} command, which puts a shell script in front of the program's jar, because a
 * jar cannot choose the flags of its JVM. Java reads a jar from its end, and ignores the script.
 */
@Command(
    name = "${bundle:program} package",
    description =
        "Writes this program as one executable file, which starts Java with the right flags on"
            + " Linux and macOS. Run it with java -jar, from the jar that has all classes. Replaces"
            + " the file.")
final class PackageProgram extends Subcommand {
  @Parameters(paramLabel = "FILE", description = "File to write.")
  private @Nullable Path file;

  @Override
  protected void run() throws IOException {
    Path executable = Objects.requireNonNull(file);
    Path jar = Path.of(System.getProperty("java.class.path", ""));
    byte[] classes = Files.isRegularFile(jar) ? Files.readAllBytes(jar) : new byte[0];
    if (classes.length < 2 || classes[0] != 'P' || classes[1] != 'K') {
      throw new ProgramException(
          "build one jar with all classes, and run this command as: java -jar JAR package FILE");
    }
    if (Files.isDirectory(executable)
        || Files.exists(executable) && Files.isSameFile(executable, jar)) {
      throw new ProgramException(executable + " is a directory or the jar: name another file");
    }
    DurableFiles.writePublic(executable, Bytes.concat(script().getBytes(UTF_8), classes));
    if (!executable.toFile().setExecutable(true, false)) {
      tell("warning: cannot make the file executable; run chmod +x on its copies");
    }
    say("wrote " + executable);
  }

  private static String script() throws IOException {
    return "#!/bin/sh\nset -eu\njvm_options='%s'\n%s\n%s"
        .formatted(
            resource("jvm.options").replace("'", "'\\''"),
            resource("jvm-flags.sh"),
            resource("launcher.sh"));
  }

  private static String resource(String name) throws IOException {
    try (InputStream text = PackageProgram.class.getResourceAsStream(name)) {
      return new String(Objects.requireNonNull(text, name).readAllBytes(), UTF_8);
    }
  }
}
