package io.hotshot4j.checks;

import java.io.IOException;
import java.lang.module.ModuleDescriptor;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Executable;
import java.lang.reflect.Field;
import java.lang.reflect.Member;
import java.lang.reflect.Modifier;
import java.lang.reflect.Type;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** What a compiled module exports, as text: a line for each type, and below it for each member. */
final class ExportedApi {
  /** Left out of a line: packages, and modifiers that tell a caller nothing. */
  private static final Pattern NOISE =
      Pattern.compile("\\b([a-z][a-z0-9]*\\.)+(?=[A-Z])|\\b(public|synchronized) ");

  /** Every object has these. */
  private static final Pattern OF_OBJECT =
      Pattern.compile(" (equals\\(Object\\)|hashCode\\(\\)|toString\\(\\))$");

  private ExportedApi() {}

  /** The packages that the module in a directory of classes exports to everybody. */
  static Set<String> packages(Path classes) throws IOException {
    byte[] descriptor = Files.readAllBytes(classes.resolve("module-info.class"));
    return ModuleDescriptor.read(ByteBuffer.wrap(descriptor)).exports().stream()
        .filter(export -> !export.isQualified())
        .map(ModuleDescriptor.Exports::source)
        .collect(Collectors.toCollection(TreeSet::new));
  }

  /** The lines for the module in a directory of classes, which must be on the class path. */
  static List<String> lines(Path classes) throws IOException, ClassNotFoundException {
    Set<String> names = new TreeSet<>();
    for (Path file : SourceTree.files(classes.resolve("io"), ".class")) {
      names.add(
          classes.relativize(file).toString().replace(".class", "").replaceAll("[/\\\\]", "."));
    }
    Set<String> packages = packages(classes);
    List<String> lines = new ArrayList<>();
    for (String name : names) {
      if (packages.contains(name.substring(0, name.lastIndexOf('.')))) {
        Class<?> type = Class.forName(name, false, ExportedApi.class.getClassLoader());
        if (isVisible(type)) {
          lines.add(heading(type));
          lines.addAll(members(type));
        }
      }
    }
    return lines;
  }

  private static String heading(Class<?> type) {
    String supertypes =
        Stream.concat(
                Stream.of(type.getGenericSuperclass()), Stream.of(type.getGenericInterfaces()))
            .filter(Objects::nonNull)
            .map(Type::getTypeName)
            .filter(name -> !name.matches("java\\.lang\\.(Object|Record|Enum<.*)"))
            .map(name -> ", " + name)
            .collect(Collectors.joining());
    return type.getName() + ": " + plain(kind(type) + supertypes) + deprecation(type);
  }

  /** Not from {@link Class#toGenericString}, whose words differ between JDKs. */
  private static String kind(Class<?> type) {
    if (type.isEnum() || type.isRecord()) {
      return type.isEnum() ? "enum" : "record";
    }
    String modifiers =
        Modifier.toString(type.getModifiers() & (Modifier.ABSTRACT | Modifier.FINAL));
    return (type.isSealed() ? "sealed " : "")
        + (type.isInterface() ? "interface" : (modifiers + " class").strip());
  }

  private static List<String> members(Class<?> type) {
    return Stream.<Member[]>of(
            type.getDeclaredFields(), type.getDeclaredConstructors(), type.getDeclaredMethods())
        .flatMap(Stream::of)
        .filter(member -> isVisible(member.getModifiers()) && !member.isSynthetic())
        .map(ExportedApi::line)
        .filter(line -> !OF_OBJECT.matcher(line).find())
        .sorted()
        .toList();
  }

  private static String line(Member member) {
    String signature =
        member instanceof Field field
            ? field.toGenericString()
            : ((Executable) member).toGenericString();
    String owner = member.getDeclaringClass().getName();
    return "  "
        + plain(signature.replace(owner + "." + member.getName(), member.getName()))
        + deprecation((AnnotatedElement) member);
  }

  private static String plain(String signature) {
    return NOISE.matcher(signature).replaceAll("");
  }

  private static String deprecation(AnnotatedElement element) {
    return element.isAnnotationPresent(Deprecated.class) ? " (deprecated)" : "";
  }

  private static boolean isVisible(Class<?> type) {
    Class<?> outer = type.getEnclosingClass();
    return isVisible(type.getModifiers()) && (outer == null || isVisible(outer));
  }

  private static boolean isVisible(int modifiers) {
    return Modifier.isPublic(modifiers) || Modifier.isProtected(modifiers);
  }
}
