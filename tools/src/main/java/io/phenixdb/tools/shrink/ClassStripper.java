package io.phenixdb.tools.shrink;

import java.lang.classfile.Attributes;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassTransform;
import java.lang.classfile.CodeModel;
import java.lang.classfile.MethodBuilder;
import java.lang.classfile.MethodElement;
import java.lang.classfile.attribute.SourceFileAttribute;
import java.nio.charset.StandardCharsets;
import java.util.List;

/**
 * Removes from class files what the running program does not read, and then the unused entries of
 * their constant pools. Stateless.
 */
final class ClassStripper {
  private static final List<String> UNREAD_ANNOTATIONS =
      List.of(
          Attributes.runtimeVisibleTypeAnnotations().name(),
          Attributes.runtimeInvisibleTypeAnnotations().name(),
          Attributes.runtimeInvisibleAnnotations().name(),
          Attributes.runtimeInvisibleParameterAnnotations().name());

  /** Stack maps are copied, because computing them needs the whole class hierarchy. */
  private static final ClassFile FORMAT =
      ClassFile.of(
          ClassFile.ConstantPoolSharingOption.NEW_POOL,
          ClassFile.DebugElementsOption.DROP_DEBUG,
          ClassFile.AttributesProcessingOption.DROP_UNKNOWN_ATTRIBUTES,
          ClassFile.StackMapsOption.DROP_STACK_MAPS,
          ClassFile.ShortJumpsOption.FAIL_ON_SHORT_JUMPS);

  private ClassStripper() {}

  /**
   * Removes the names of local variables. Type annotations stay, because the storage engine reads
   * from them which components of a record may be null.
   */
  static byte[] stripOwn(byte[] classFile) {
    return FORMAT.transformClass(FORMAT.parse(classFile), copyingMethods());
  }

  /**
   * Also removes the name of the source file, line numbers, type annotations, and annotations that
   * reflection does not show.
   */
  static byte[] stripLibrary(byte[] classFile) {
    ClassFile format = FORMAT.withOptions(ClassFile.LineNumbersOption.DROP_LINE_NUMBERS);
    return format.transformClass(
        format.parse(withUnknownAnnotations(classFile)),
        ClassTransform.dropping(SourceFileAttribute.class::isInstance).andThen(copyingMethods()));
  }

  private static ClassTransform copyingMethods() {
    return ClassTransform.transformingMethods(ClassStripper::copy);
  }

  /**
   * Renames the attributes with these annotations, so that they are dropped unread. Some of
   * Calcite's are malformed, and the parser would refuse the class.
   */
  private static byte[] withUnknownAnnotations(byte[] classFile) {
    String bytes = new String(classFile, StandardCharsets.ISO_8859_1);
    for (String name : UNREAD_ANNOTATIONS) {
      String tagAndLength = "\1\0" + (char) name.length();
      bytes = bytes.replace(tagAndLength + name, tagAndLength + "-".repeat(name.length()));
    }
    return bytes.getBytes(StandardCharsets.ISO_8859_1);
  }

  private static void copy(MethodBuilder method, MethodElement element) {
    if (element instanceof CodeModel code) {
      method.withCode(copy -> {
        code.forEach(copy);
        code.findAttribute(Attributes.stackMapTable()).ifPresent(copy::with);
      });
    } else {
      method.with(element);
    }
  }
}
