package io.phenixdb.tools.compile;

import java.lang.classfile.Attribute;
import java.lang.classfile.AttributedElement;
import java.lang.classfile.Attributes;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassModel;
import java.lang.classfile.FieldModel;
import java.lang.classfile.MethodModel;
import java.lang.classfile.attribute.ConstantValueAttribute;
import java.lang.classfile.attribute.ExceptionsAttribute;
import java.lang.classfile.attribute.InnerClassesAttribute;
import java.lang.classfile.attribute.PermittedSubclassesAttribute;
import java.lang.classfile.attribute.RecordAttribute;
import java.lang.classfile.attribute.SignatureAttribute;
import java.lang.classfile.constantpool.ClassEntry;
import java.lang.classfile.constantpool.PoolEntry;
import java.lang.classfile.constantpool.Utf8Entry;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** What incremental compilation needs to know about a class file. All names are internal names. */
record ClassFacts(ClassModel model) {
  private static final Pattern TYPE_IN_DESCRIPTOR = Pattern.compile("L([\\w/$]+)[;<]");
  private static final int HIDDEN = ClassFile.ACC_PRIVATE | ClassFile.ACC_SYNTHETIC;

  static ClassFacts of(byte[] classFile) {
    return new ClassFacts(ClassFile.of().parse(classFile));
  }

  String name() {
    return model.thisClass().asInternalName();
  }

  /** The path of its source file below the root, without extension. */
  String source() {
    String folder = name().substring(0, name().lastIndexOf('/') + 1);
    return model
        .findAttribute(Attributes.sourceFile())
        .map(file -> folder + file.sourceFile().stringValue().replaceFirst("\\.java$", ""))
        .orElse(name());
  }

  List<String> supertypes() {
    List<String> supertypes = new ArrayList<>(names(model.interfaces()));
    model.superclass().ifPresent(parent -> supertypes.add(parent.asInternalName()));
    return supertypes;
  }

  boolean isSealed() {
    return model.findAttribute(Attributes.permittedSubclasses()).isPresent();
  }

  /**
   * Whether it names one of the classes. The compiler also names the class of each constant that it
   * has inlined.
   */
  boolean mentionsAny(Set<String> classes) {
    for (PoolEntry entry : model.constantPool()) {
      if (entry instanceof Utf8Entry text) {
        if (classes.contains(text.stringValue())) {
          return true;
        }
        Matcher types = TYPE_IN_DESCRIPTOR.matcher(text.stringValue());
        while (types.find()) {
          if (classes.contains(types.group(1))) {
            return true;
          }
        }
      }
    }
    return false;
  }

  /** A hash of all that other source files can depend on: no method bodies, no private members. */
  String signatureHash() {
    Set<String> lines = new TreeSet<>();
    lines.add(model.flags().flagsMask() + " " + supertypes() + attributes(model));
    for (FieldModel field : model.fields()) {
      int flags = field.flags().flagsMask();
      if ((flags & HIDDEN) == 0) {
        lines.add(flags + " " + field.fieldName() + " " + field.fieldType() + attributes(field));
      }
    }
    for (MethodModel method : model.methods()) {
      int flags = method.flags().flagsMask();
      if ((flags & HIDDEN) == 0 && !method.methodName().equalsString("<clinit>")) {
        lines.add(flags + " " + method.methodName() + method.methodType() + attributes(method));
      }
    }
    byte[] text = String.join("\n", lines).getBytes(StandardCharsets.UTF_8);
    return UUID.nameUUIDFromBytes(text).toString();
  }

  private String attributes(AttributedElement element) {
    Set<String> parts = new TreeSet<>();
    for (Attribute<?> attribute : element.attributes()) {
      parts.add(
          switch (attribute) {
            case SignatureAttribute generic -> generic.signature().stringValue();
            case ConstantValueAttribute constant -> "=" + constant.constant().constantValue();
            case ExceptionsAttribute thrown -> "throws " + names(thrown.exceptions());
            case PermittedSubclassesAttribute permitted ->
                "permits " + names(permitted.permittedSubclasses());
            case RecordAttribute record ->
                record.components().stream().map(each -> each.name().stringValue()).toList() + "";
            case InnerClassesAttribute nested -> ownNestedFlags(nested);
            default -> "";
          });
    }
    parts.remove("");
    return parts.toString();
  }

  /** The modifiers {@code private} and {@code static} of a nested class stand only here. */
  private String ownNestedFlags(InnerClassesAttribute nested) {
    return nested.classes().stream()
        .filter(each -> each.innerClass().asInternalName().equals(name()))
        .map(each -> "nested " + each.flagsMask())
        .findAny()
        .orElse("");
  }

  private static List<String> names(List<ClassEntry> classes) {
    return classes.stream().map(ClassEntry::asInternalName).toList();
  }
}
