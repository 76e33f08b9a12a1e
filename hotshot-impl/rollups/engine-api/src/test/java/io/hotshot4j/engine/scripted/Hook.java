package io.hotshot4j.engine.scripted;

import java.util.function.Supplier;

/** Takes over a call. It runs without the client's lock, and may stop or restart the client. */
@FunctionalInterface
public interface Hook {
  /**
   * Returns the answer.
   *
   * @param client carries out the call as usual
   */
  Answer answer(Call call, Supplier<Answer> client) throws InterruptedException;

  /** Answers with a status, and does not carry out the call. */
  static Hook status(String status) {
    return (call, _) -> Answer.status(call, status);
  }

  /** Acts before the call is carried out. */
  static Hook before(Runnable action) {
    return (_, client) -> {
      action.run();
      return client.get();
    };
  }

  /** Acts after the call is carried out, and before it is answered. */
  static Hook after(Runnable action) {
    return (_, client) -> {
      Answer answer = client.get();
      action.run();
      return answer;
    };
  }
}
