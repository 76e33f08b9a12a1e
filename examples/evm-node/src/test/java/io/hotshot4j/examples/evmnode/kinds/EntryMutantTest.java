package io.hotshot4j.examples.evmnode.kinds;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.EnumSet;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;

/** The cases of {@link EntryRulesTest} kill each mutant on each kind of chain. */
@Tag("slow")
class EntryMutantTest {
  @Test
  void noMutantSurvives(@TempDir Path mutated) throws Throwable {
    EntryMutant.compileTo(mutated);
    Class<?> trial = new Reloader(mutated).loadClass(Trial.class.getName());
    ((Executable) trial.getConstructor().newInstance()).execute();
  }

  /** Runs with the mutated classes. */
  public static final class Trial implements Executable {
    @Override
    public void execute() throws Exception {
      for (Kind kind : Kind.values()) {
        Set<EntryMutant> alive = EnumSet.allOf(EntryMutant.class);
        Scenario.run(
            kind,
            (stage, forgery, voter) -> {
              EntryRulesTest.check(stage, forgery, voter);
              alive.removeIf(it ->
                  it.rule.equals(forgery.rule())
                      && fails(it, () -> EntryRulesTest.check(stage, forgery, voter)));
            });
        assertEquals(
            kind == Kind.SEQUENCER ? Set.of() : Set.of(EntryMutant.TWO_IN_A_SEQUENCER),
            alive,
            kind.name());
      }
    }

    private static boolean fails(EntryMutant mutant, Runnable check) {
      System.setProperty(EntryMutant.PROPERTY, mutant.name());
      try {
        check.run();
        return false;
      } catch (AssertionError _) {
        return true;
      } catch (RuntimeException e) {
        if (mutant != EntryMutant.ANY_SIGNER) {
          throw e;
        }
        return true; // It looks up a member that does not exist.
      } finally {
        System.clearProperty(EntryMutant.PROPERTY);
      }
    }
  }

  /** Loads the project's classes again, and prefers those in a directory. */
  private static final class Reloader extends ClassLoader {
    private final Path preferred;

    Reloader(Path preferred) {
      super(EntryMutantTest.class.getClassLoader());
      this.preferred = preferred;
    }

    @Override
    protected synchronized Class<?> loadClass(String name, boolean resolve)
        throws ClassNotFoundException {
      if (!name.startsWith("io.hotshot4j.") || findLoadedClass(name) != null) {
        return super.loadClass(name, resolve);
      }
      String file = name.replace('.', '/') + ".class";
      Path own = preferred.resolve(file);
      try (InputStream in =
          Files.exists(own) ? Files.newInputStream(own) : getResourceAsStream(file)) {
        if (in == null) {
          throw new ClassNotFoundException(name);
        }
        byte[] code = in.readAllBytes();
        return defineClass(name, code, 0, code.length);
      } catch (IOException e) {
        throw new ClassNotFoundException(name, e);
      }
    }
  }
}
