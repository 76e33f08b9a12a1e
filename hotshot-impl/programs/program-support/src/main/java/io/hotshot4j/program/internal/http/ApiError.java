package io.hotshot4j.program.internal.http;

/** An HTTP error response, as an exception. It has no stack trace, so bad requests stay cheap. */
public final class ApiError extends RuntimeException {
  private static final long serialVersionUID = 1L;
  private static final int LONGEST_ECHO = 64;

  private final int status;
  private final String code;

  private ApiError(int status, String code, String message) {
    super(message, null, false, false);
    this.status = status;
    this.code = code;
  }

  public static ApiError of(int status, String code, String message) {
    return new ApiError(status, code, message);
  }

  public static ApiError badRequest(String code, String message) {
    return new ApiError(400, code, message);
  }

  public static ApiError notFound(String code, String message) {
    return new ApiError(404, code, message);
  }

  public static ApiError tooLarge(String message) {
    return new ApiError(413, "too_large", message);
  }

  public static ApiError unavailable(String code, String message) {
    return new ApiError(503, code, message);
  }

  public ErrorBody body() {
    return new ErrorBody(status, code, String.valueOf(getMessage()));
  }

  /** Makes a client's text short and printable, for use in a message. */
  public static String echo(String text) {
    String cut = text.length() > LONGEST_ECHO ? text.substring(0, LONGEST_ECHO) + "..." : text;
    return cut.replaceAll("[^\\x20-\\x7e]", "?");
  }

  /**
   * The JSON body of every error response.
   *
   * @param status the HTTP status
   * @param code a stable identifier for programs
   * @param message a sentence for people
   */
  public record ErrorBody(int status, String code, String message) {}
}
