package io.hotshot4j.transport.cdn;

import io.hotshot4j.transport.cdn.internal.client.ClientSettings;
import io.hotshot4j.transport.cdn.internal.server.ServerSettings;

/** Gives the fuzz targets of the internal packages the settings that public options map to. */
public final class FuzzSettings {
  private FuzzSettings() {}

  public static ClientSettings of(CdnClientOptions options) {
    return options.settings();
  }

  public static ServerSettings of(CdnServerOptions options) {
    return options.settings();
  }
}
