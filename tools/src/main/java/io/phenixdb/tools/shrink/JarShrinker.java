package io.phenixdb.tools.shrink;

import java.io.BufferedOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.LocalDateTime;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;
import java.util.jar.JarFile;
import java.util.zip.Deflater;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import java.util.zip.ZipOutputStream;

/** Copies a jar without the classes that nothing refers to, and strips the others. Stateless. */
public final class JarShrinker {
  private static final LocalDateTime REPRODUCIBLE_TIME = LocalDateTime.of(2026, 1, 1, 0, 0);

  private JarShrinker() {}

  /**
   * The arguments are the file with the {@link Rules}, the jar to read, the jar to write, and a jar
   * that supplies the entries which the rules add.
   */
  public static void main(String[] arguments) throws IOException {
    Rules rules = Rules.parse(Files.readAllLines(Path.of(arguments[0])));
    Map<String, byte[]> kept = Reachability.of(read(Path.of(arguments[1])), rules);
    kept.putAll(rules.addedFrom(read(Path.of(arguments[3]))));
    write(kept, Path.of(arguments[2]));
  }

  private static Map<String, byte[]> read(Path source) throws IOException {
    Map<String, byte[]> files = new HashMap<>();
    try (ZipFile jar = new ZipFile(source.toFile())) {
      for (ZipEntry entry : Collections.list(jar.entries())) {
        if (!entry.isDirectory()) {
          files.put(entry.getName(), jar.getInputStream(entry).readAllBytes());
        }
      }
    }
    return files;
  }

  /** Replaces the target by a rename, so that a process that has it open is unharmed. */
  private static void write(Map<String, byte[]> files, Path target) throws IOException {
    // A stream finds the manifest only at the beginning.
    Map<String, byte[]> entries =
        new TreeMap<>(
            Comparator.comparing((String path) -> !JarFile.MANIFEST_NAME.startsWith(path))
                .thenComparing(Comparator.naturalOrder()));
    entries.putAll(files);
    for (String path : files.keySet()) {
      for (int end = path.indexOf('/'); end >= 0; end = path.indexOf('/', end + 1)) {
        entries.put(path.substring(0, end + 1), new byte[0]);
      }
    }
    Path draft = target.resolveSibling(target.getFileName() + ".new");
    try (ZipOutputStream out =
        new ZipOutputStream(new BufferedOutputStream(Files.newOutputStream(draft)))) {
      out.setLevel(Deflater.BEST_COMPRESSION);
      for (Map.Entry<String, byte[]> file : entries.entrySet()) {
        ZipEntry entry = new ZipEntry(file.getKey());
        entry.setTimeLocal(REPRODUCIBLE_TIME);
        out.putNextEntry(entry);
        out.write(file.getValue());
      }
    }
    Files.move(draft, target, StandardCopyOption.REPLACE_EXISTING);
  }
}
