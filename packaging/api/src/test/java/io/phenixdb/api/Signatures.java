package io.phenixdb.api;

import java.io.IOException;
import java.lang.classfile.AccessFlags;
import java.lang.classfile.Attributes;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassModel;
import java.lang.classfile.FieldModel;
import java.lang.classfile.MethodModel;
import java.lang.classfile.constantpool.ClassEntry;
import java.lang.constant.ClassDesc;
import java.lang.reflect.AccessFlag;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The public API of a checkout as lines of text, read from its class files.
 *
 * <p>Each line is one thing that a compiled program may rely on, so a change is compatible exactly
 * when no line disappears. That a class can be extended is a line, and so is the list of methods
 * that a subclass must implement. Members inherited from our own classes count as the subclass's.
 */
final class Signatures {
  private final String module;
  private final Map<String, ClassModel> classes = new TreeMap<>();

  private Signatures(String module, Path folder) throws IOException {
    this.module = module;
    try (Stream<Path> files = Files.walk(folder)) {
      for (Path file : files.filter(each -> each.toString().endsWith(".class")).toList()) {
        ClassModel model = ClassFile.of().parse(file);
        classes.put(name(model.thisClass()), model);
      }
    }
  }

  /** Records a release: {@code java Signatures.java COMPILED_CHECKOUT > RELEASE.txt}. */
  public static void main(String[] arguments) throws IOException {
    ofCheckout(Path.of(arguments[0])).forEach(System.out::println);
  }

  /** The lines of all modules that a checkout has. */
  static SortedSet<String> ofCheckout(Path root) throws IOException {
    SortedSet<String> lines = new TreeSet<>();
    for (String module : PublicApi.DECLARED.keySet()) {
      if (Files.isDirectory(root.resolve(module))) {
        lines.addAll(ofModule(module, root.resolve(module).resolve("target/classes")));
      }
    }
    return lines;
  }

  /** The lines of one module, whose classes are in a folder. */
  static SortedSet<String> ofModule(String module, Path folder) throws IOException {
    return new Signatures(module, folder).lines();
  }

  private SortedSet<String> lines() {
    SortedSet<String> lines = new TreeSet<>();
    classes.forEach((name, type) -> {
      if (PublicApi.hasType(module, name) && isReachable(name)) {
        facts(type).forEach(fact -> lines.add(module + " " + name + " " + fact));
      }
    });
    return lines;
  }

  private boolean isReachable(String name) {
    int nested = name.lastIndexOf('$');
    return classes.get(name).flags().has(AccessFlag.PUBLIC)
        && (nested < 0 || isReachable(name.substring(0, nested)));
  }

  private List<String> facts(ClassModel type) {
    List<String> facts = new ArrayList<>();
    boolean isInterface = type.flags().has(AccessFlag.INTERFACE);
    facts.add(isInterface ? "is an interface" : "is a class");
    boolean extensible =
        !type.flags().has(AccessFlag.FINAL)
            && type.findAttribute(Attributes.permittedSubclasses()).isEmpty()
            && (isInterface
                || type.methods().stream()
                    .anyMatch(method -> isConstructor(method) && isVisible(method.flags(), true)));
    SortedSet<String> toImplement = new TreeSet<>();
    addMembers(type, true, extensible, facts, toImplement);
    if (extensible) {
      facts.add("can be extended by implementing " + toImplement);
    }
    return facts;
  }

  private void addMembers(
      ClassModel type,
      boolean own,
      boolean extensible,
      List<String> facts,
      Set<String> toImplement) {
    for (FieldModel field : type.fields()) {
      if (isVisible(field.flags(), extensible)) {
        facts.add(
            "has "
                + modifiers(field.flags())
                + name(field.fieldTypeSymbol())
                + " "
                + field.fieldName());
      }
    }
    for (MethodModel method : type.methods()) {
      if (isVisible(method.flags(), extensible) && (own || !isConstructor(method))) {
        facts.add("has " + signature(method));
        if (method.flags().has(AccessFlag.ABSTRACT)) {
          toImplement.add(method.methodName().stringValue());
        }
      }
    }
    for (ClassEntry above :
        Stream.concat(type.superclass().stream(), type.interfaces().stream()).toList()) {
      ClassModel ours = classes.get(name(above));
      if (ours == null || PublicApi.hasType(module, name(above)) && isReachable(name(above))) {
        facts.add("is a " + name(above));
      }
      if (ours != null) {
        addMembers(ours, false, extensible, facts, toImplement);
      }
    }
  }

  private static String signature(MethodModel method) {
    String parameters =
        method.methodTypeSymbol().parameterList().stream()
            .map(Signatures::name)
            .collect(Collectors.joining(", ", "(", ")"));
    return modifiers(method.flags())
        + (isConstructor(method)
            ? "constructor"
            : name(method.methodTypeSymbol().returnType()) + " " + method.methodName())
        + parameters;
  }

  private static boolean isConstructor(MethodModel method) {
    return method.methodName().equalsString("<init>");
  }

  private static boolean isVisible(AccessFlags flags, boolean extensible) {
    return flags.has(AccessFlag.PUBLIC) || (extensible && flags.has(AccessFlag.PROTECTED));
  }

  private static String modifiers(AccessFlags flags) {
    return (flags.has(AccessFlag.PUBLIC) ? "" : "protected ")
        + (flags.has(AccessFlag.STATIC) ? "static " : "");
  }

  private static String name(ClassEntry type) {
    return name(type.asSymbol());
  }

  private static String name(ClassDesc type) {
    if (type.isArray()) {
      return name(type.componentType()) + "[]";
    }
    return type.isPrimitive() || type.packageName().isEmpty()
        ? type.displayName()
        : type.packageName() + "." + type.displayName();
  }
}
