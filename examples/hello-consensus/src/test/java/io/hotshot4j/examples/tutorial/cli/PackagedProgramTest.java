package io.hotshot4j.examples.tutorial.cli;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.util.stream.Collectors.joining;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.harness.Program;
import io.hotshot4j.testkit.FreePorts;
import java.io.File;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.jar.Attributes;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import java.util.stream.Stream;
import java.util.zip.Deflater;
import java.util.zip.ZipEntry;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The file that the command {@code package} writes, and its class data archive. */
@Tag("slow")
@Timeout(600)
class PackagedProgramTest {
  private static final String MAIN = MarkedProgram.class.getName();
  private static final String ARCHIVED = MAIN + " source: shared objects file";
  private static final String LOG_CLASSES = "-Xlog:class+load";

  private final Path directory;
  private final Path jar;
  private final Path executable;
  private final Path cache;

  PackagedProgramTest(@TempDir Path temporary) throws IOException {
    directory = Files.createDirectory(temporary.resolve("with space"));
    jar = directory.resolve("marked.jar");
    executable = directory.resolve("marked");
    cache = directory.resolve("cache");
    writeJar();
    Program.run(new ProcessBuilder(Program.java("-jar", "" + jar, "package", "" + executable)));
  }

  /** Writes an uncompressed jar with the main class, which finds the library in the build. */
  private void writeJar() throws IOException {
    Manifest manifest = new Manifest();
    Attributes attributes = manifest.getMainAttributes();
    attributes.put(Attributes.Name.MANIFEST_VERSION, "1.0");
    attributes.put(Attributes.Name.MAIN_CLASS, MAIN);
    attributes.putValue("Enable-Native-Access", "ALL-UNNAMED");
    try (Stream<Path> jars = Files.list(Path.of("target/lib").toAbsolutePath())) {
      attributes.put(
          Attributes.Name.CLASS_PATH, jars.map(it -> it.toUri().toString()).collect(joining(" ")));
    }
    String name = MAIN.replace('.', '/') + ".class";
    try (var out = new JarOutputStream(Files.newOutputStream(jar), manifest)) {
      out.setLevel(Deflater.NO_COMPRESSION);
      out.putNextEntry(new ZipEntry(name));
      Files.copy(Path.of("target/test-classes", name), out);
    }
  }

  private List<String> command(String options, String... arguments) {
    List<String> command =
        new ArrayList<>(
            List.of(
                "env",
                "JAVA_HOME=" + System.getProperty("java.home"),
                "JAVA_TOOL_OPTIONS=",
                "XDG_CACHE_HOME=" + cache,
                "HOTSHOT4J_JAVA_OPTS=-XX:TieredStopAtLevel=1 " + options,
                executable.toString()));
    command.addAll(List.of(arguments));
    return command;
  }

  private String run(String options, String... arguments) {
    return Program.run(new ProcessBuilder(command(options, arguments)));
  }

  private List<Path> cached(String suffix) throws IOException {
    try (Stream<Path> files = Files.walk(cache)) {
      return files.filter(it -> it.toString().endsWith(suffix)).toList();
    }
  }

  @Test
  void itStartsWithTheFlagsOfAllProgramsUnlessTheOperatorChoosesOthers() {
    String flags = run("-XX:+PrintCommandLineFlags");
    for (String flag : List.of("+UseSerialGC", "MaxInlineLevel=4", "MaxHeapSize=" + (2L << 30))) {
      assertTrue(flags.contains(flag), flags);
    }
    String chosen = run("-XX:+PrintCommandLineFlags -XX:+UseParallelGC -XX:MaxInlineLevel=9");
    assertTrue(chosen.contains("MaxInlineLevel=9") && !chosen.contains("UseSerialGC"), chosen);
  }

  @Test
  void aNodeNeedsNoCacheDirectory() throws IOException {
    Files.createFile(cache);
    String output = run("-XX:+PrintCommandLineFlags", "run", "--help");
    assertTrue(output.contains("--peer-port") && !output.contains("ClassList"), output);
  }

  @Test
  void aLinkInPlaceOfTheCacheIsNotFollowed() throws IOException {
    Path elsewhere = Files.createDirectory(directory.resolve("elsewhere"));
    Files.createSymbolicLink(Files.createDirectory(cache).resolve("hotshot4j"), elsewhere);
    run("", "run", "--help");
    assertEquals(List.of(), List.of(elsewhere.toFile().list()));
  }

  @Test
  void theFirstRunMakesAnArchiveWhichIsNeverUsedIfStaleOrDamaged() throws IOException {
    try (Program node = node()) {
      node.start();
      node.awaitLog("settings:");
      node.kill();
      Files.createFile(cached(".classes").getFirst().resolveSibling("earlier.jsa"));
      node.start();
      node.awaitLog("later starts are faster");
      node.stop(Duration.ofSeconds(60));
    }
    assertEquals(List.of(), cached(".classes"));
    assertEquals(1, cached(".jsa").size());
    assertTrue(run(LOG_CLASSES).contains(ARCHIVED));
    assertFalse(run(LOG_CLASSES + " -Xshare:off").contains(ARCHIVED));

    String packaged = Files.readString(executable, ISO_8859_1);
    overwrite(packaged.replace("old mark", "new mark"));
    assertTrue(run("").contains("new mark"));

    overwrite(packaged);
    assertTrue(run(LOG_CLASSES).contains(ARCHIVED));
    File archive = cached(".jsa").getFirst().toFile();
    try (var bytes = new RandomAccessFile(archive, "rw")) {
      bytes.seek(archive.length() / 4);
      bytes.write(new byte[1 << 20]);
    }
    String damaged = run(LOG_CLASSES);
    assertTrue(damaged.contains("old mark") && !damaged.contains(ARCHIVED));
  }

  /** Keeps the file's size and time, which are all that the JVM compares. */
  private void overwrite(String content) throws IOException {
    FileTime time = Files.getLastModifiedTime(executable);
    Files.writeString(executable, content, ISO_8859_1);
    Files.setLastModifiedTime(executable, time);
  }

  /** Founds a network of one member. */
  private Program node() throws IOException {
    Path home = directory.resolve("node");
    Path entry = directory.resolve("member.json");
    Path genesis = directory.resolve("genesis.json");
    Path log = directory.resolve("log");
    List<String> keys = command("", "keys", "--member", home + "/key.pem");
    try (Program create = new Program("keys", log, entry, () -> keys)) {
      create.start();
      create.awaitSuccess();
    }
    Program.run(
        new ProcessBuilder(command("", "genesis", "" + entry)).directory(directory.toFile()));
    run("", "mark-new-key", "" + home);
    return new Program(
        "node",
        log,
        command(
            "",
            "run",
            "--home=" + home,
            "--genesis=" + genesis,
            "--port=" + FreePorts.next(),
            "--peer-port=" + FreePorts.next()));
  }
}
