package io.hotshot4j.server.internal.api;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PageCopyTest {
  private static final List<String> PUBLIC = List.of("index.html", "lib/client.js");
  private static final List<String> PRIVATE = List.of("key.pem", "index.json", ".git/hook.js");

  private final Path directory;
  private final Path site;

  PageCopyTest(@TempDir Path directory) {
    this.directory = directory;
    site = directory.resolve("site");
  }

  private static Path fill(Path page) throws IOException {
    for (String name : Stream.concat(PUBLIC.stream(), PRIVATE.stream()).toList()) {
      Files.createDirectories(page.resolve(name).resolveSibling(""));
      Files.writeString(page.resolve(name), name);
    }
    return page;
  }

  private void assertOnlyPublicFiles() throws IOException {
    try (Stream<Path> files = Files.walk(site)) {
      assertEquals(
          PUBLIC.stream().map(site::resolve).toList(),
          files.filter(Files::isRegularFile).sorted().toList());
    }
    assertEquals("lib/client.js", Files.readString(site.resolve("lib/client.js")));
  }

  @Test
  void copiesOnlyWhatANodeWouldServe() throws IOException {
    Path page = fill(directory.resolve("page"));
    Files.createSymbolicLink(
        page.resolve("link.js"), Files.writeString(directory.resolve("secret"), "secret"));
    PageCopy.copy(page, site);
    assertOnlyPublicFiles();
  }

  @Test
  void copiesThePageInAJar() throws IOException {
    Path jar = directory.resolve("my program.jar");
    try (FileSystem files = FileSystems.newFileSystem(jar, Map.of("create", "true"))) {
      fill(files.getPath("/page"));
      Files.writeString(files.getPath("/other.js"), "other");
    }
    try (var loader = new URLClassLoader(new URL[] {jar.toUri().toURL()}, null)) {
      PageCopy.copy(loader, "page", site);
    }
    assertOnlyPublicFiles();
  }
}
