package dchat.client.virtual;

import java.io.IOException;
import java.io.InputStream;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;

/** Loads a copy of the client whose clock, random numbers and network are {@link JdkStubs}. */
final class RedirectingLoader extends ClassLoader {
  private static final Set<String> STUBS =
      Stream.of(JdkStubs.class.getDeclaredMethods())
          .map(method -> method.getName() + Type.getMethodDescriptor(method))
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
      var writer = new ClassWriter(0);
      var visitor =
          new ClassVisitor(Opcodes.ASM9, writer) {
            @Override
            public MethodVisitor visitMethod(
                int access, String method, String type, String signature, String[] thrown) {
              return new Redirect(super.visitMethod(access, method, type, signature, thrown));
            }
          };
      new ClassReader(original).accept(visitor, 0);
      byte[] bytes = writer.toByteArray();
      return defineClass(name, bytes, 0, bytes.length);
    } catch (IOException e) {
      throw new ClassNotFoundException(name, e);
    }
  }

  private static final class Redirect extends MethodVisitor {
    Redirect(MethodVisitor next) {
      super(Opcodes.ASM9, next);
    }

    @Override
    public void visitMethodInsn(
        int code, String owner, String name, String type, boolean isInterface) {
      String asStatic =
          code == Opcodes.INVOKESTATIC ? type : "(L" + owner + ";" + type.substring(1);
      if (owner.startsWith("java/") && STUBS.contains(name + asStatic)) {
        String stubs = Type.getInternalName(JdkStubs.class);
        super.visitMethodInsn(Opcodes.INVOKESTATIC, stubs, name, asStatic, false);
      } else {
        super.visitMethodInsn(
            code, name.equals("<init>") ? created(owner) : owner, name, type, isInterface);
      }
    }

    @Override
    public void visitTypeInsn(int code, String type) {
      super.visitTypeInsn(code, code == Opcodes.NEW ? created(type) : type);
    }

    private static String created(String type) {
      return type.equals("java/net/Socket") ? Type.getInternalName(ProbeSocket.class) : type;
    }
  }
}
