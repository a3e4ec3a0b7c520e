package io.phenixdb.torture.machine;

import static java.lang.constant.ConstantDescs.CD_String;
import static java.lang.constant.ConstantDescs.MTD_void;

import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassModel;
import java.lang.classfile.CodeBuilder;
import java.lang.classfile.CodeElement;
import java.lang.classfile.CodeTransform;
import java.lang.classfile.MethodModel;
import java.lang.classfile.MethodTransform;
import java.lang.classfile.TypeKind;
import java.lang.classfile.instruction.ReturnInstruction;
import java.lang.constant.ClassDesc;
import java.lang.constant.MethodTypeDesc;
import java.lang.instrument.ClassFileTransformer;
import java.security.ProtectionDomain;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Puts calls of {@link Hooks} into methods of the JDK. Thread-safe. */
final class HookedJdk implements ClassFileTransformer {
  private static final ClassDesc HOOKS = ClassDesc.of(Hooks.class.getName());
  private static final String CHANNEL = "sun.nio.ch.FileChannelImpl";
  private static final String CHANNEL_API = "java.nio.channels.FileChannel";
  private static final String FILE = "java.io.RandomAccessFile";

  /** By class, name and descriptor of a method. */
  private final Map<String, CodeTransform> changes =
      Map.ofEntries(
          beforeWrite(CHANNEL, CHANNEL_API, "(Ljava/nio/ByteBuffer;)I"),
          beforeWrite(CHANNEL, CHANNEL_API, "(Ljava/nio/ByteBuffer;J)I"),
          beforeWrite(FILE, FILE, "([BII)V"),
          beforeSync(CHANNEL),
          beforeSync("sun.nio.ch.SimpleAsynchronousFileChannelImpl"),
          skewed("java.time.Clock", "currentInstant", "Ljava/time/Instant;"),
          skewed("java.time.Clock$SystemClock", "millis", "J"));

  private final Set<String> made = ConcurrentHashMap.newKeySet();

  private static Map.Entry<String, CodeTransform> beforeWrite(
      String owner, String api, String descriptor) {
    MethodTypeDesc own = MethodTypeDesc.ofDescriptor(descriptor);
    MethodTypeDesc hook =
        MethodTypeDesc.of(MTD_void.returnType(), own.parameterList())
            .insertParameterTypes(0, ClassDesc.of(api), CD_String);
    return Map.entry(
        owner + " write" + descriptor,
        atStart(code -> {
          code.aload(0).aload(0).getfield(ClassDesc.of(owner), "path", CD_String);
          for (int i = 0; i < own.parameterCount(); i++) {
            code.loadLocal(TypeKind.from(own.parameterType(i)), code.parameterSlot(i));
          }
          code.invokestatic(HOOKS, "write", hook);
        }));
  }

  private static Map.Entry<String, CodeTransform> beforeSync(String owner) {
    return Map.entry(
        owner + " force(Z)V", atStart(code -> code.invokestatic(HOOKS, "sync", MTD_void)));
  }

  private static Map.Entry<String, CodeTransform> skewed(String owner, String name, String type) {
    MethodTypeDesc hook = MethodTypeDesc.ofDescriptor("(" + type + ")" + type);
    return Map.entry(
        owner + " " + name + "()" + type,
        (code, element) -> {
          if (element instanceof ReturnInstruction) {
            code.invokestatic(HOOKS, "skewed", hook);
          }
          code.with(element);
        });
  }

  private static CodeTransform atStart(Consumer<CodeBuilder> first) {
    return new CodeTransform() {
      @Override
      public void atStart(CodeBuilder code) {
        first.accept(code);
      }

      @Override
      public void accept(CodeBuilder code, CodeElement element) {
        code.with(element);
      }
    };
  }

  /** The names of the classes to change. */
  List<String> classes() {
    return changes.keySet().stream()
        .map(method -> method.substring(0, method.indexOf(' ')))
        .distinct()
        .toList();
  }

  /** The methods that were not changed: the JVM says nothing when that fails. */
  List<String> missed() {
    return changes.keySet().stream().filter(method -> !made.contains(method)).toList();
  }

  @Override
  public byte @Nullable [] transform(
      @Nullable ClassLoader loader,
      String name,
      @Nullable Class<?> redefined,
      ProtectionDomain domain,
      byte[] content) {
    if (redefined == null) {
      return null;
    }
    ClassModel model = ClassFile.of().parse(content);
    byte[] changed =
        ClassFile.of()
            .transformClass(
                model,
                (type, element) -> {
                  if (element instanceof MethodModel method
                      && changes.get(key(redefined, method)) instanceof CodeTransform change) {
                    type.transformMethod(method, MethodTransform.transformingCode(change));
                  } else {
                    type.with(element);
                  }
                });
    model.methods().forEach(method -> made.add(key(redefined, method)));
    return changed;
  }

  private static String key(Class<?> owner, MethodModel method) {
    return owner.getName()
        + " "
        + method.methodName().stringValue()
        + method.methodType().stringValue();
  }
}
