package io.phenixdb.tools.shrink;

import java.lang.classfile.ClassFile;
import java.lang.classfile.constantpool.PoolEntry;
import java.lang.classfile.constantpool.Utf8Entry;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Finds the entries of a jar that its roots can use. Confined to one thread.
 *
 * <p>A class reaches each class whose name is in its constant pool, also as a string. A service
 * reaches its providers. The roots are the classes that the rules name, and the providers of
 * services that are declared outside the jar. All other resources stay.
 */
final class Reachability {
  private static final String CLASS = ".class";
  private static final String SERVICES = "META-INF/services/";

  /** A class in a descriptor or a generic signature. */
  private static final Pattern TYPE = Pattern.compile("L([\\w/$]+)[;<]");

  private final Map<String, byte[]> files;
  private final Rules rules;
  private final Map<String, byte[]> kept = new HashMap<>();
  private final Set<String> seen = new HashSet<>();
  private final Deque<String> pending = new ArrayDeque<>();

  private Reachability(Map<String, byte[]> files, Rules rules) {
    this.files = files;
    this.rules = rules;
  }

  /**
   * The entries to keep by their paths, with the classes stripped.
   *
   * @throws IllegalArgumentException if a rule keeps nothing, or drops what an own class uses
   */
  static Map<String, byte[]> of(Map<String, byte[]> files, Rules rules) {
    Reachability search = new Reachability(files, rules);
    search.addRoots();
    while (!search.pending.isEmpty()) {
      search.keep(search.pending.remove());
    }
    return search.kept;
  }

  private void addRoots() {
    for (Pattern rule : rules.roots()) {
      List<String> roots = files.keySet().stream().filter(rule.asMatchPredicate()).toList();
      if (roots.isEmpty()) {
        throw new IllegalArgumentException("no entry matches the rule " + rule);
      }
      roots.forEach(this::reach);
    }
    for (String path : files.keySet()) {
      boolean ownService =
          path.startsWith(SERVICES) && files.containsKey(pathOf(path.substring(SERVICES.length())));
      if (!path.endsWith(CLASS) && !ownService) {
        reach(path);
      }
    }
  }

  private void reach(String path) {
    if (files.containsKey(path) && seen.add(path) && !rules.drops(path)) {
      pending.add(path);
    }
  }

  private void keep(String path) {
    byte[] content = Objects.requireNonNull(files.get(path));
    if (path.endsWith(CLASS)) {
      boolean own = rules.owns(path);
      content = own ? ClassStripper.stripOwn(content) : ClassStripper.stripLibrary(content);
      for (String used : usedBy(content)) {
        if (own && rules.drops(used)) {
          throw new IllegalArgumentException(path + " uses " + used + ", which a rule drops");
        }
        reach(used);
      }
      reach(SERVICES + path.substring(0, path.length() - CLASS.length()).replace('/', '.'));
    } else if (path.startsWith(SERVICES)) {
      List<String> providers =
          new String(content, StandardCharsets.UTF_8)
              .lines()
              .map(line -> line.replaceFirst("#.*", "").strip())
              .filter(provider -> !provider.isEmpty() && !rules.drops(pathOf(provider)))
              .toList();
      providers.forEach(provider -> reach(pathOf(provider)));
      content = String.join("\n", providers).getBytes(StandardCharsets.UTF_8);
    }
    kept.put(path, content);
  }

  /** The paths of the jar's classes that a class names. */
  private Set<String> usedBy(byte[] classFile) {
    Set<String> used = new HashSet<>();
    for (PoolEntry entry : ClassFile.of().parse(classFile).constantPool()) {
      if (entry instanceof Utf8Entry constant) {
        String text = constant.stringValue();
        used.add(pathOf(text));
        for (Matcher type = TYPE.matcher(text); type.find(); ) {
          used.add(pathOf(type.group(1)));
        }
      }
    }
    used.retainAll(files.keySet());
    return used;
  }

  private static String pathOf(String className) {
    return className.replace('.', '/') + CLASS;
  }
}
