package io.hotshot4j.runtime.internal.health;

import io.hotshot4j.api.StepListener.Step;
import io.hotshot4j.api.app.Application;
import io.hotshot4j.api.app.BuildContext;
import io.hotshot4j.api.app.DecidedBlock;
import io.hotshot4j.api.app.DispersedApplication;
import io.hotshot4j.api.app.DurableApplication;
import io.hotshot4j.api.app.ProposedBlock;
import io.hotshot4j.api.app.SnapshotApplication;
import io.hotshot4j.api.app.SnapshotChunks;
import io.hotshot4j.api.app.SnapshotVerifier;
import io.hotshot4j.api.app.StreamingSnapshotApplication;
import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.runtime.internal.event.StepTimer;
import io.hotshot4j.support.internal.chain.SnapshotWithAttachment;
import io.hotshot4j.support.internal.text.CallbackFailureTagger;
import io.hotshot4j.support.internal.text.FailureStackLog;
import io.hotshot4j.support.internal.thread.FutureFailures;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Reports every call of an application to {@link CallbackTracker}, and tags every failure with its
 * method and place. It is a dynamic proxy, because it must implement exactly the interfaces that
 * the application does, and must miss no method. Any thread.
 */
public record WatchedApplication(
    Object target, CallbackTracker callbacks, StepTimer steps, FailureStackLog stacks)
    implements InvocationHandler {
  /** The methods that examine transactions or snapshots, and change no decided state. */
  private static final Set<String> READ_ONLY =
      Set.of(
          "build",
          "validate",
          "validateHeader",
          "commit",
          "objectionTo",
          "objectionToPending",
          "quotaKey",
          "snapshotCommitment");

  /** The methods whose failure stops the node, which then logs the stack. */
  private static final Set<String> FATAL =
      Set.of("onStart", "oldestNeededBlock", "onDecide", "onDecideHeader", "onPayload");

  /**
   * Returns a proxy that implements those of the engine's application interfaces that the
   * application does, and tracks and forwards all calls.
   */
  public static Application of(
      Application application, CallbackTracker callbacks, StepTimer steps) {
    Class<?>[] kinds =
        Stream.of(
                Application.class,
                DispersedApplication.class,
                DurableApplication.class,
                SnapshotApplication.class,
                StreamingSnapshotApplication.class)
            .filter(kind -> kind.isInstance(application))
            .toArray(Class<?>[]::new);
    return (Application)
        proxy(new WatchedApplication(application, callbacks, steps, new FailureStackLog()), kinds);
  }

  /**
   * Returns whether an application, watched or not, may have its own implementation of any of these
   * methods.
   */
  public static boolean overrides(Application application, String... names) {
    Object own =
        Proxy.isProxyClass(application.getClass())
                && Proxy.getInvocationHandler(application) instanceof WatchedApplication it
            ? it.target()
            : application;
    try {
      return Stream.of(own.getClass().getMethods())
          .filter(method -> List.of(names).contains(method.getName()))
          .map(Method::getDeclaringClass)
          .anyMatch(type -> type != Application.class && type != DurableApplication.class);
    } catch (LinkageError _) {
      return true; // Another method names a class that is missing.
    }
  }

  private static Object proxy(InvocationHandler handler, Class<?>... kinds) {
    return Proxy.newProxyInstance(Application.class.getClassLoader(), kinds, handler);
  }

  private Object watched(Object result, Class<?> type) {
    return proxy(new WatchedApplication(result, callbacks, steps, stacks), type);
  }

  @Override
  public @Nullable Object invoke(Object proxy, Method method, Object @Nullable [] arguments)
      throws Throwable {
    CallbackTracker.Call call = callbacks.begin(name(method));
    StepTimer.Span span = begin(method);
    Object result = null;
    try {
      if (arguments != null && arguments[arguments.length - 1] instanceof SnapshotChunks chunks) {
        arguments[arguments.length - 1] =
            SnapshotWithAttachment.attach(
                SnapshotWithAttachment.of(chunks), renewing(chunks, call));
      }
      result = method.invoke(target, arguments);
    } catch (InvocationTargetException e) {
      Throwable cause = e.getTargetException();
      throw blame(
          method,
          arguments,
          cause instanceof StackOverflowError || READ_ONLY.contains(name(method))
              ? CallbackFailureTagger.contained(cause)
              : cause);
    } finally {
      CompletionStage<?> stage = result instanceof CompletionStage<?> it ? it : null;
      if (stage == null) {
        span.end();
      } else {
        result = span.until(blaming(method, arguments, stage));
      }
      callbacks.end(call, stage);
    }
    Class<?> type = method.getReturnType();
    if (result == null && type != void.class) {
      String wanted = type == CompletionStage.class ? "stage" : "value";
      throw new NullPointerException(
          "the application's %s returned null instead of a %s %s"
              .formatted(method.getName(), wanted, place(arguments))
              .strip());
    }
    if (type == SnapshotChunks.class && result instanceof SnapshotChunks chunks) {
      var watched = (SnapshotChunks) watched(chunks, type);
      return SnapshotWithAttachment.attach(SnapshotWithAttachment.of(chunks), watched);
    }
    return result != null && type == SnapshotVerifier.class ? watched(result, type) : result;
  }

  private StepTimer.Span begin(Method method) {
    return switch (name(method)) {
      case "build" -> steps.begin(Step.BUILD);
      case "validate", "validateHeader" -> steps.begin(Step.VALIDATE);
      case "onDecide", "onDecideHeader", "onPayload" -> steps.begin(Step.DECIDE);
      default -> StepTimer.Span.NONE;
    };
  }

  private CompletionStage<?> blaming(
      Method method, Object @Nullable [] arguments, CompletionStage<?> stage) {
    return stage.whenComplete((_, failure) -> {
      if (failure != null) {
        blame(method, arguments, FutureFailures.cause(failure));
      }
    });
  }

  private Throwable blame(Method method, Object @Nullable [] arguments, Throwable failure) {
    CallbackFailureTagger.blame(method.getName(), place(arguments), failure);
    if (!FATAL.contains(method.getName())) {
      stacks.log(failure);
    }
    return failure;
  }

  /** Describes the block or transaction of a call, or returns an empty string if it has none. */
  private static String place(Object @Nullable [] arguments) {
    Object first = arguments == null ? null : arguments[0];
    if (first instanceof BuildContext build) {
      return "at height %s in view %s".formatted(build.parent().height().next(), build.view());
    } else if (first instanceof Transaction transaction) {
      return "for transaction " + transaction.hash();
    } else if (first instanceof BlockHeight height) {
      return "at height " + height;
    }
    first = first instanceof ProposedBlock proposed ? proposed.block() : first;
    first = first instanceof DecidedBlock decided ? decided.block() : first;
    return first instanceof Block block
        ? "at height %s in view %s".formatted(block.height(), block.view())
        : "";
  }

  /**
   * Returns the name under which a call is tracked. {@code validateForVote} counts as {@code
   * validate}, so that either supersedes an incomplete call of the other.
   */
  private static String name(Method method) {
    return method.getName().equals("validateForVote") ? "validate" : method.getName();
  }

  /**
   * Wraps snapshot chunks so that each read restarts the restore call's timer. A restore may take
   * hours, and is not overdue while it reads chunks.
   */
  private SnapshotChunks renewing(SnapshotChunks chunks, CallbackTracker.Call restore) {
    return () -> {
      callbacks.renew(restore);
      return chunks.next();
    };
  }
}
