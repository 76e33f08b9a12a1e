package io.hotshot4j.server.internal.api;

import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;

/** Copies those files of a web page that a node would serve, for a static host. */
public final class PageCopy {
  private PageCopy() {}

  /** Copies the page in a directory. */
  public static void copy(Path page, Path target) throws IOException {
    Path root = page.toRealPath();
    List<String> names;
    try (Stream<Path> all = Files.walk(root)) {
      names =
          all.map(file -> root.relativize(file).toString().replace(File.separatorChar, '/'))
              .filter(name -> StaticPage.typeOf("/" + name) != null)
              .toList();
    }
    for (String name : names) {
      try (InputStream content = StaticPage.in(root).open("/" + name)) {
        if (content != null) {
          Path copy = target.resolve(name);
          Files.createDirectories(copy.resolveSibling(""));
          Files.copy(content, copy);
        }
      }
    }
  }

  /** Copies the page in a directory on the class path, which has an {@code index.html}. */
  public static void copy(ClassLoader loader, String directory, Path target) throws IOException {
    URI index =
        URI.create(
            Objects.requireNonNull(loader.getResource(directory + "/index.html")).toString());
    try (var _ =
        index.getScheme().equals("jar") ? FileSystems.newFileSystem(index, Map.of()) : null) {
      copy(Objects.requireNonNull(Path.of(index).getParent()), target);
    }
  }
}
