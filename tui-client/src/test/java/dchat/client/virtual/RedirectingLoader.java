package dchat.client.virtual;

import static java.lang.classfile.ClassHierarchyResolver.ofResourceParsing;
import static java.lang.invoke.MethodType.methodType;

import java.io.IOException;
import java.io.InputStream;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassFile.ClassHierarchyResolverOption;
import java.lang.classfile.ClassTransform;
import java.lang.classfile.CodeBuilder;
import java.lang.classfile.CodeElement;
import java.lang.classfile.Opcode;
import java.lang.classfile.instruction.InvokeInstruction;
import java.lang.classfile.instruction.NewObjectInstruction;
import java.lang.constant.ClassDesc;
import java.lang.constant.MethodTypeDesc;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Loads a copy of the client whose clock, random numbers and network are {@link JdkStubs}. */
final class RedirectingLoader extends ClassLoader {
  private static final ClassDesc SOCKET = ClassDesc.of("java.net.Socket");
  private static final ClassDesc PROBE = ClassDesc.of(ProbeSocket.class.getName());
  private static final ClassDesc JDK_STUBS = ClassDesc.of(JdkStubs.class.getName());
  private static final Set<String> STUBS =
      Stream.of(JdkStubs.class.getDeclaredMethods())
          .map(
              m ->
                  m.getName()
                      + methodType(m.getReturnType(), m.getParameterTypes()).descriptorString())
          .collect(Collectors.toUnmodifiableSet());

  RedirectingLoader() {
    super(RedirectingLoader.class.getClassLoader());
  }

  @Override
  protected synchronized Class<?> loadClass(String name, boolean resolve)
      throws ClassNotFoundException {
    if (!name.startsWith("dchat.client.") || name.startsWith(getClass().getPackageName())) {
      return super.loadClass(name, resolve);
    }
    Class<?> loaded = findLoadedClass(name);
    return loaded == null ? findClass(name) : loaded;
  }

  @Override
  protected Class<?> findClass(String name) throws ClassNotFoundException {
    try (InputStream original = getResourceAsStream(name.replace('.', '/') + ".class")) {
      var files = ClassFile.of(ClassHierarchyResolverOption.of(ofResourceParsing(this)));
      var redirects = ClassTransform.transformingMethodBodies(RedirectingLoader::redirect);
      byte[] bytes = files.transformClass(files.parse(original.readAllBytes()), redirects);
      return defineClass(name, bytes, 0, bytes.length);
    } catch (IOException e) {
      throw new ClassNotFoundException(name, e);
    }
  }

  private static void redirect(CodeBuilder code, CodeElement element) {
    switch (element) {
      case InvokeInstruction call when hasStub(call) ->
          code.invokestatic(JDK_STUBS, call.name().stringValue(), asStatic(call));
      case InvokeInstruction call
          when call.owner().matches(SOCKET) && call.name().equalsString("<init>") ->
          code.invokespecial(PROBE, "<init>", call.typeSymbol());
      case NewObjectInstruction created when created.className().matches(SOCKET) ->
          code.new_(PROBE);
      default -> code.with(element);
    }
  }

  private static boolean hasStub(InvokeInstruction call) {
    return call.owner().asInternalName().startsWith("java/")
        && STUBS.contains(call.name().stringValue() + asStatic(call).descriptorString());
  }

  private static MethodTypeDesc asStatic(InvokeInstruction call) {
    return call.opcode() == Opcode.INVOKESTATIC
        ? call.typeSymbol()
        : call.typeSymbol().insertParameterTypes(0, call.owner().asSymbol());
  }
}
