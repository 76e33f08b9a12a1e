package io.hotshot4j.program.internal.cli;

import java.io.IOException;
import java.io.InputStream;
import java.util.Properties;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.IVersionProvider;

/** The version and the commit that the build wrote into the jar. */
public final class Version implements IVersionProvider {
  /** Returns the version, followed by a plus sign and the commit if the build knew it. */
  public static String current() {
    return commit().isEmpty() ? number() : number() + "+" + commit();
  }

  /** Returns the Maven version. */
  public static String number() {
    return read().getProperty("version", "unknown");
  }

  /** Returns the abbreviated Git commit hash, or an empty string if the build did not know it. */
  public static String commit() {
    return read().getProperty("commit", "");
  }

  private static Properties read() {
    Properties properties = new Properties();
    try (@Nullable InputStream in = Version.class.getResourceAsStream("version.properties")) {
      if (in != null) {
        properties.load(in);
      }
    } catch (IOException e) {
      throw new IllegalStateException("the jar is damaged: version.properties", e);
    }
    return properties;
  }

  @Override
  public String[] getVersion() {
    return new String[] {"hotshot4j " + current()};
  }
}
