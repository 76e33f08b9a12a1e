package io.hotshot4j.checks;

import com.sun.source.tree.BinaryTree;
import com.sun.source.tree.BlockTree;
import com.sun.source.tree.ClassTree;
import com.sun.source.tree.CompilationUnitTree;
import com.sun.source.tree.ConditionalExpressionTree;
import com.sun.source.tree.IfTree;
import com.sun.source.tree.InstanceOfTree;
import com.sun.source.tree.ParenthesizedTree;
import com.sun.source.tree.ReturnTree;
import com.sun.source.tree.Tree;
import com.sun.source.tree.TypeCastTree;
import com.sun.source.util.JavacTask;
import com.sun.source.util.TreeScanner;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import javax.lang.model.element.Modifier;
import javax.tools.ToolProvider;
import org.jspecify.annotations.Nullable;

/**
 * Finds code that chooses among the cases of a sealed type with {@code instanceof}, where a new
 * case would compile and then go wrong. It only parses, so it knows types by their simple names.
 */
final class InstanceofChains {
  /** A test or cast of an expression for one case of a sealed type. */
  private record Probe(String subject, String type) {
    boolean isOtherCase(Probe other) {
      return subject.equals(other.subject) && !type.equals(other.type);
    }
  }

  private final Set<String> cases = new HashSet<>();

  private InstanceofChains() {}

  /** Names the file and the expression of each chain. */
  static Set<String> in(List<Path> sources) throws IOException {
    var compiler = ToolProvider.getSystemJavaCompiler();
    try (var files = compiler.getStandardFileManager(null, null, StandardCharsets.UTF_8)) {
      var inputs = files.getJavaFileObjectsFromPaths(sources);
      var units = ((JavacTask) compiler.getTask(null, files, null, null, null, inputs)).parse();
      var finder = new InstanceofChains();
      units.forEach(finder::learnCases);
      Set<String> chains = new TreeSet<>();
      for (CompilationUnitTree unit : units) {
        String file = unit.getSourceFile().getName();
        finder.chains(unit).forEach(subject -> chains.add(file + ": switch on " + subject));
      }
      return chains;
    }
  }

  private void learnCases(CompilationUnitTree unit) {
    List<ClassTree> types = all(unit, ClassTree.class).toList();
    for (ClassTree type : types) {
      if (type.getModifiers().getFlags().contains(Modifier.SEALED)) {
        type.getPermitsClause().forEach(each -> cases.add(name(each)));
        types.stream()
            .filter(each -> supertypes(each).anyMatch(type.getSimpleName()::contentEquals))
            .forEach(each -> cases.add(each.getSimpleName().toString()));
      }
    }
  }

  private static Stream<String> supertypes(ClassTree type) {
    return Stream.concat(
            Stream.ofNullable(type.getExtendsClause()), type.getImplementsClause().stream())
        .map(InstanceofChains::name);
  }

  private List<String> chains(CompilationUnitTree unit) {
    List<String> subjects = new ArrayList<>();
    all(unit, IfTree.class).forEach(it -> link(it, it.getElseStatement(), subjects));
    all(unit, ConditionalExpressionTree.class)
        .forEach(it -> link(it, it.getFalseExpression(), subjects));
    for (BlockTree block : all(unit, BlockTree.class).toList()) {
      var statements = block.getStatements();
      for (int i = 1; i < statements.size(); i++) {
        link(statements.get(i - 1), statements.get(i), subjects);
      }
    }
    return subjects;
  }

  /**
   * Adds the subject if one branch tests for a case, and the next tests for or casts to another.
   */
  private void link(Tree branch, @Nullable Tree next, List<String> subjects) {
    for (Probe first : tests(branch).toList()) {
      Stream<Probe> casts =
          all(next, TypeCastTree.class).flatMap(it -> probe(it.getExpression(), it.getType()));
      if (Stream.concat(tests(next), casts).anyMatch(first::isOtherCase)) {
        subjects.add(first.subject());
      }
    }
  }

  /** Returns the tests that select a branch. */
  private Stream<Probe> tests(@Nullable Tree tree) {
    return switch (tree) {
      case IfTree it -> tests(it.getCondition());
      case ConditionalExpressionTree it -> tests(it.getCondition());
      case BlockTree it -> it.getStatements().stream().limit(1).flatMap(this::tests);
      case ReturnTree it -> tests(it.getExpression());
      case ParenthesizedTree it -> tests(it.getExpression());
      case BinaryTree it -> Stream.concat(tests(it.getLeftOperand()), tests(it.getRightOperand()));
      case InstanceOfTree it ->
          probe(it.getExpression(), it.getType() == null ? it.getPattern() : it.getType());
      case null, default -> Stream.empty();
    };
  }

  private Stream<Probe> probe(Tree subject, Tree type) {
    return Stream.of(new Probe(subject.toString(), name(type)))
        .filter(it -> cases.contains(it.type()));
  }

  private static String name(Tree type) {
    return type.toString().replaceAll("[<(].*", "").replaceAll(".*\\.", "");
  }

  private static <T extends Tree> Stream<T> all(@Nullable Tree root, Class<T> kind) {
    Stream.Builder<T> found = Stream.builder();
    new TreeScanner<@Nullable Void, @Nullable Void>() {
      @Override
      public @Nullable Void scan(@Nullable Tree tree, @Nullable Void nothing) {
        if (kind.isInstance(tree)) {
          found.add(kind.cast(tree));
        }
        return super.scan(tree, nothing);
      }
    }.scan(root, null);
    return found.build();
  }
}
