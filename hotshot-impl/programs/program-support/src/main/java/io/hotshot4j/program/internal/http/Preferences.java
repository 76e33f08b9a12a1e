package io.hotshot4j.program.internal.http;

import io.javalin.http.Context;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.eclipse.jetty.http.QuotedQualityCSV;

/** The weighted values of a header such as {@code Accept} (RFC 9110, section 12.4.2). */
public final class Preferences {
  private final Map<String, Double> weights = new HashMap<>();

  /**
   * Parses all lines of a request header. Malformed lines, and parameters other than the weight
   * {@code q}, are ignored.
   */
  public Preferences(Context context, String header) {
    this(Collections.list(context.req().getHeaders(header)));
  }

  /** Reads the lines of a header. */
  public Preferences(List<String> lines) {
    for (String line : lines) {
      QuotedQualityCSV values = new QuotedQualityCSV();
      try {
        values.addValue(line.toLowerCase(Locale.ROOT));
      } catch (IllegalArgumentException _) {
        continue;
      }
      for (QuotedQualityCSV.QualityValue value : values.getQualityValues()) {
        weights.merge(value.getValue().split(";", 2)[0].strip(), value.getWeight(), Math::max);
      }
    }
  }

  /**
   * Returns whether the {@code Accept} header ranks {@code application/octet-stream} above JSON, or
   * lists it explicitly and ranks both equally.
   */
  public boolean prefersBinary() {
    String type = "application/octet-stream";
    double binary = weight(type, "application/*", "*/*");
    double json = weight("application/json", "application/*", "*/*");
    return binary > json || (binary == json && weight(type) > 0);
  }

  /**
   * Returns the weight of the first name that the header lists, or 0 for "not acceptable".
   *
   * @param names a value in lower case, then the wildcards that cover it, most specific first
   */
  public double weight(String... names) {
    for (String name : names) {
      Double weight = weights.get(name);
      if (weight != null) {
        return weight;
      }
    }
    return 0;
  }
}
